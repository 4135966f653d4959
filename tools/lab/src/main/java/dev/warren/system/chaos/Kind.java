package dev.warren.system.chaos;

import dev.warren.internal.support.Participant;
import dev.warren.system.topology.SystemTopology;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of the shop's faults, with their targets, their durations and the runs that include them. */
enum Kind {
    SERVICE_KILLED("kill -9 of a service", Scope.SHORT, Target.SERVICES, 0, 2, 11),
    SERVICES_KILLED("kill -9 of several services at once", Scope.SHORT, Target.GROUPS, 0, 3, 13),
    SERVICE_FROZEN("a service is suspended and resumed", Scope.SHORT, Target.SERVICES, 3, 6, 5),
    SERVICE_FROZEN_LONG(
            "a service is suspended for longer than the broker's heartbeat timeout",
            Scope.USUAL,
            Target.SERVICES,
            14,
            18,
            6),
    SERVICE_RESTARTED("a service is restarted", Scope.USUAL, Target.SERVICES, 0, 2, 12),
    ROLLING_RESTART("all services are restarted, one after the other", Scope.USUAL, Target.ALL, 0, 1, 28),
    CLOCK_AHEAD("a service's clock is 30 s ahead", Scope.LONG, Target.SERVICES, 5, 10, 24),
    CLOCK_BEHIND("a service's clock is 30 s behind", Scope.LONG, Target.SERVICES, 5, 10, 24),
    /** Its target is a {@link Crash}. */
    CRASH("a service halts at a fail point", Scope.CRASH_MATRIX, List.of(), 0, 0, 0),

    BROKER_KILLED("kill -9 of the broker", Scope.USUAL, Target.BROKER, 0, 3, 18),
    BROKER_RESTARTED("the broker is restarted", Scope.USUAL, Target.BROKER, 0, 3, 20),
    BROKER_FROZEN("the broker is suspended and resumed", Scope.USUAL, Target.BROKER, 3, 8, 6),
    CONNECTIONS_CLOSED(
            "all broker connections are closed through RabbitMQ's management API", Scope.SHORT, Target.BROKER, 0, 1, 5),
    MEMORY_ALARM("a broker memory alarm is triggered, which blocks publishers", Scope.SHORT, Target.BROKER, 2, 6, 5),
    DISK_ALARM("a broker disk alarm is triggered, which blocks publishers", Scope.USUAL, Target.BROKER, 2, 6, 5),
    PASSWORD_CHANGED(
            "a service's password is changed and its connections are closed", Scope.USUAL, Target.SERVICES, 2, 6, 8),
    BINDING_DELETED(
            "a binding is deleted, and the missed events are replayed from the journal",
            Scope.USUAL,
            Target.SERVICES,
            1,
            3,
            6),

    DATABASE_STOPPED("PostgreSQL stops immediately", Scope.USUAL, Target.DATABASE, 0, 4, 8),
    DATABASE_KILLED("kill -9 of PostgreSQL", Scope.SHORT, Target.DATABASE, 0, 3, 8),
    BACKENDS_TERMINATED("a service's database sessions are terminated", Scope.SHORT, Target.SERVICES, 0, 1, 5),
    TABLE_LOCKED("a database table is locked", Scope.SHORT, Target.TABLES, 3, 6, 5),
    TABLE_LOCKED_LONG("a table is locked for longer than the statement timeout", Scope.LONG, Target.TABLES, 20, 20, 5),

    BROKER_SLOW("slow and jittery network to the broker", Scope.SHORT, Target.SERVICES, 2, 6, 5),
    DATABASE_SLOW("slow and jittery network to the database", Scope.USUAL, Target.SERVICES, 2, 6, 5),
    BROKER_CUT("the broker is unreachable", Scope.USUAL, Target.SERVICES, 5, 10, 8),
    DATABASE_CUT("the database is unreachable", Scope.USUAL, Target.SERVICES, 5, 10, 5),
    BROKER_CUT_LONG("the broker is unreachable for a long time", Scope.LONG, Target.SERVICES, 30, 60, 5),
    BROKER_RESET("connections to the broker are reset", Scope.SHORT, Target.SERVICES, 0, 1, 5),
    DATABASE_RESET("connections to the database are reset", Scope.USUAL, Target.SERVICES, 0, 1, 5),
    BROKER_MUTE("half-open connection: data from the broker is dropped", Scope.USUAL, Target.SERVICES, 2, 4, 10),
    BROKER_DEAF("half-open connection: data to the broker is dropped", Scope.LONG, Target.SERVICES, 2, 4, 10),
    DATABASE_MUTE("half-open connection: data from the database is dropped", Scope.USUAL, Target.SERVICES, 2, 4, 38),
    CONFIRM_LOST("connections break just before a publisher confirm arrives", Scope.SHORT, Target.SERVICES, 1, 3, 5),
    CONFIRM_SWALLOWED("a publisher confirm never arrives", Scope.LONG, Target.SERVICES, 1, 3, 10),
    COMMIT_REPLY_LOST(
            "connections break just before the reply to COMMIT arrives", Scope.SHORT, Target.SERVICES, 1, 3, 5),
    COMMIT_REPLY_SWALLOWED("the reply to COMMIT never arrives", Scope.LONG, Target.SERVICES, 1, 2, 38),

    DUPLICATES("events are delivered again, two to ten times", Scope.SHORT, Target.SERVICES, 0, 1, 5),
    REORDERING("events are delivered out of order", Scope.USUAL, Target.SERVICES, 0, 1, 5),
    POISON("an invalid message is published", Scope.SHORT, Target.POISONS, 0, 1, 5),

    PROVIDER_FAILING("the payment provider fails about half of its calls", Scope.SHORT, Target.PROVIDER, 2, 6, 5),
    PROVIDER_SLOW("the payment provider is slow", Scope.USUAL, Target.PROVIDER, 2, 6, 5),
    PROVIDER_OUT("the payment provider is unavailable", Scope.USUAL, Target.PROVIDER, 3, 10, 5),
    PROVIDER_DECLINING("the payment provider declines many payments", Scope.LONG, Target.PROVIDER, 2, 6, 5),

    MAIL_BUSY("the mail server rejects email temporarily (451)", Scope.SHORT, Target.MAIL, 2, 6, 5),
    MAIL_REFUSING("the mail server rejects email permanently (554)", Scope.USUAL, Target.MAIL, 1, 3, 5),
    MAIL_DROPPED(
            "the mail server accepts an email but disconnects before it replies", Scope.USUAL, Target.MAIL, 1, 2, 5),
    MAIL_SLOW("the mail server is slow", Scope.USUAL, Target.MAIL, 2, 6, 5);

    /** The shortest run that includes a kind. Longer runs include it too. */
    enum Scope {
        SHORT,
        USUAL,
        LONG,
        /** For the kind that no random schedule includes. */
        CRASH_MATRIX;

        List<Kind> kinds() {
            return Stream.of(Kind.values())
                    .filter(kind -> kind.scope.compareTo(this) <= 0)
                    .toList();
        }
    }

    final String description;

    private final Scope scope;
    final List<String> targets;

    final int minSeconds;
    final int maxSeconds;

    /** How long the shop may take to recover after the fault is reverted. No other fault begins meanwhile. */
    final int recoverySeconds;

    Kind(String description, Scope scope, List<String> targets, int minSeconds, int maxSeconds, int recoverySeconds) {
        this.description = description;
        this.scope = scope;
        this.targets = targets;
        this.minSeconds = minSeconds;
        this.maxSeconds = maxSeconds;
        this.recoverySeconds = recoverySeconds;
    }

    /** The kinds with a recovery target, which every run includes. */
    static final List<Kind> MEASURED = List.of(SERVICE_KILLED, BROKER_KILLED, DATABASE_KILLED);

    /** The kinds that can keep a sender from recording an email that the mail server has accepted. */
    private static final Set<Kind> INTERRUPT_SENDER = EnumSet.of(
            SERVICE_KILLED,
            SERVICES_KILLED,
            SERVICE_FROZEN,
            SERVICE_FROZEN_LONG,
            SERVICE_RESTARTED,
            ROLLING_RESTART,
            CLOCK_AHEAD,
            CLOCK_BEHIND,
            CRASH,
            DATABASE_STOPPED,
            DATABASE_KILLED,
            DATABASE_CUT,
            DATABASE_RESET,
            DATABASE_MUTE,
            DATABASE_SLOW,
            BACKENDS_TERMINATED,
            TABLE_LOCKED,
            TABLE_LOCKED_LONG,
            COMMIT_REPLY_LOST,
            COMMIT_REPLY_SWALLOWED,
            MAIL_SLOW);

    boolean interruptsSender() {
        return INTERRUPT_SENDER.contains(this);
    }

    boolean isClock() {
        return this == CLOCK_AHEAD || this == CLOCK_BEHIND;
    }

    /** The names of the targets. */
    static final class Target {

        static final List<String> SERVICES =
                SystemTopology.PARTICIPANTS.stream().map(Participant::name).toList();
        /** Joined by {@code +}. */
        static final List<String> GROUPS = List.of(
                "order-service+payment-service",
                "order-service+user-service",
                "payment-service+notification-service",
                String.join("+", SERVICES));

        static final List<String> ALL = List.of("all services");
        static final List<String> BROKER = List.of("broker");
        static final List<String> DATABASE = List.of("database");
        /** A service and one of its tables. */
        static final List<String> TABLES = SERVICES.stream()
                .flatMap(service -> Stream.of(service + "/inbox", service + "/outbox"))
                .toList();

        static final List<String> PROVIDER = List.of("payment provider");
        static final List<String> MAIL = List.of("mail server");
        /** The queue's service, and what is wrong with the message. */
        static final List<String> POISONS = SERVICES.stream()
                .flatMap(service -> Stream.of(Poison.values()).map(poison -> service + "/" + poison))
                .toList();

        private Target() {}
    }
}
