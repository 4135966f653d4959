package dev.warren.system.chaos;

import dev.warren.internal.support.Participant;
import dev.warren.system.topology.SystemTopology;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What can go wrong: all kinds of faults, with what they may hit, how long they last and which runs have them. */
enum Kind {
    SERVICE_KILLED("kill -9 of a service", Menu.SHORT, Target.SERVICES, 0, 2, 11),
    SERVICES_KILLED("kill -9 of several services at once", Menu.SHORT, Target.GROUPS, 0, 3, 13),
    SERVICE_FROZEN("a service is suspended and resumed", Menu.SHORT, Target.SERVICES, 3, 6, 5),
    SERVICE_FROZEN_LONG(
            "a service is suspended for longer than the broker's heartbeat timeout",
            Menu.USUAL,
            Target.SERVICES,
            14,
            18,
            6),
    SERVICE_RESTARTED("a service is restarted", Menu.USUAL, Target.SERVICES, 0, 2, 12),
    ROLLING_RESTART("all services are restarted, one after the other", Menu.USUAL, Target.ALL, 0, 1, 28),
    CLOCK_AHEAD("a service's clock is 30 s ahead", Menu.LONG, Target.SERVICES, 5, 10, 24),
    CLOCK_BEHIND("a service's clock is 30 s behind", Menu.LONG, Target.SERVICES, 5, 10, 24),

    BROKER_KILLED("kill -9 of the broker", Menu.USUAL, Target.BROKER, 0, 3, 18),
    BROKER_RESTARTED("the broker is restarted", Menu.USUAL, Target.BROKER, 0, 3, 20),
    BROKER_FROZEN("the broker is suspended and resumed", Menu.USUAL, Target.BROKER, 3, 8, 6),
    CONNECTIONS_CLOSED(
            "all broker connections are closed through RabbitMQ's management API", Menu.SHORT, Target.BROKER, 0, 1, 5),
    MEMORY_ALARM("a broker memory alarm is triggered, which blocks publishers", Menu.SHORT, Target.BROKER, 2, 6, 5),
    DISK_ALARM("a broker disk alarm is triggered, which blocks publishers", Menu.USUAL, Target.BROKER, 2, 6, 5),
    PASSWORD_CHANGED(
            "a service's password is changed and its connections are closed", Menu.USUAL, Target.SERVICES, 2, 6, 8),
    BINDING_DELETED(
            "a binding is deleted, and the missed events are replayed from the journal",
            Menu.USUAL,
            Target.SERVICES,
            1,
            3,
            6),

    DATABASE_STOPPED("PostgreSQL stops immediately", Menu.USUAL, Target.DATABASE, 0, 4, 8),
    DATABASE_KILLED("kill -9 of PostgreSQL", Menu.SHORT, Target.DATABASE, 0, 3, 8),
    BACKENDS_TERMINATED("a service's database sessions are terminated", Menu.SHORT, Target.SERVICES, 0, 1, 5),
    TABLE_LOCKED("a database table is locked", Menu.SHORT, Target.TABLES, 3, 6, 5),
    TABLE_LOCKED_LONG("a table is locked for longer than the statement timeout", Menu.LONG, Target.TABLES, 20, 20, 5),

    BROKER_SLOW("slow and jittery network to the broker", Menu.SHORT, Target.SERVICES, 2, 6, 5),
    DATABASE_SLOW("slow and jittery network to the database", Menu.USUAL, Target.SERVICES, 2, 6, 5),
    BROKER_CUT("the broker is unreachable", Menu.USUAL, Target.SERVICES, 5, 10, 8),
    DATABASE_CUT("the database is unreachable", Menu.USUAL, Target.SERVICES, 5, 10, 5),
    BROKER_CUT_LONG("the broker is unreachable for a long time", Menu.LONG, Target.SERVICES, 30, 60, 5),
    BROKER_RESET("connections to the broker are reset", Menu.SHORT, Target.SERVICES, 0, 1, 5),
    DATABASE_RESET("connections to the database are reset", Menu.USUAL, Target.SERVICES, 0, 1, 5),
    BROKER_MUTE("half-open connection: data from the broker is dropped", Menu.USUAL, Target.SERVICES, 2, 4, 10),
    BROKER_DEAF("half-open connection: data to the broker is dropped", Menu.LONG, Target.SERVICES, 2, 4, 10),
    DATABASE_MUTE("half-open connection: data from the database is dropped", Menu.USUAL, Target.SERVICES, 2, 4, 38),
    CONFIRM_LOST("connections break just before a publisher confirm arrives", Menu.SHORT, Target.SERVICES, 1, 3, 5),
    CONFIRM_SWALLOWED("a publisher confirm never arrives", Menu.LONG, Target.SERVICES, 1, 3, 10),
    COMMIT_REPLY_LOST(
            "connections break just before the reply to COMMIT arrives", Menu.SHORT, Target.SERVICES, 1, 3, 5),
    COMMIT_REPLY_SWALLOWED("the reply to COMMIT never arrives", Menu.LONG, Target.SERVICES, 1, 2, 38),

    DUPLICATES("events are delivered again, two to ten times", Menu.SHORT, Target.SERVICES, 0, 1, 5),
    REORDERING("events are delivered out of order", Menu.USUAL, Target.SERVICES, 0, 1, 5),
    POISON("an invalid message is published", Menu.SHORT, Target.POISONS, 0, 1, 5),

    PROVIDER_FAILING("the payment provider fails about half of its calls", Menu.SHORT, Target.PROVIDER, 2, 6, 5),
    PROVIDER_SLOW("the payment provider is slow", Menu.USUAL, Target.PROVIDER, 2, 6, 5),
    PROVIDER_OUT("the payment provider is unavailable", Menu.USUAL, Target.PROVIDER, 3, 10, 5),
    PROVIDER_DECLINING("the payment provider declines many payments", Menu.LONG, Target.PROVIDER, 2, 6, 5),

    MAIL_BUSY("the mail server rejects email temporarily (451)", Menu.SHORT, Target.MAIL, 2, 6, 5),
    MAIL_REFUSING("the mail server rejects email permanently (554)", Menu.USUAL, Target.MAIL, 1, 3, 5),
    MAIL_DROPPED(
            "the mail server accepts an email but disconnects before it replies", Menu.USUAL, Target.MAIL, 1, 2, 5),
    MAIL_SLOW("the mail server is slow", Menu.USUAL, Target.MAIL, 2, 6, 5);

    /** Which runs have a fault: every menu has all of the shorter ones. */
    enum Menu {
        SHORT,
        USUAL,
        LONG;

        List<Kind> kinds() {
            return Stream.of(Kind.values())
                    .filter(kind -> kind.menu.compareTo(this) <= 0)
                    .toList();
        }
    }

    /** For people. */
    final String words;

    private final Menu menu;
    /** What it may hit. */
    final List<String> targets;

    final int leastSeconds;
    final int mostSeconds;

    /** How long it takes after the last of it until everything is as before, as it should be: no other fault begins meanwhile. */
    final int repairSeconds;

    Kind(String words, Menu menu, List<String> targets, int leastSeconds, int mostSeconds, int repairSeconds) {
        this.words = words;
        this.menu = menu;
        this.targets = targets;
        this.leastSeconds = leastSeconds;
        this.mostSeconds = mostSeconds;
        this.repairSeconds = repairSeconds;
    }

    /** Kinds with a promised time of recovery: no run is without them. */
    static final List<Kind> MEASURED = List.of(SERVICE_KILLED, BROKER_KILLED, DATABASE_KILLED);

    /** After which a sender of mails may have forgotten what it knew of those that were just taken. */
    private static final Set<Kind> FORGETFUL = EnumSet.of(
            SERVICE_KILLED,
            SERVICES_KILLED,
            SERVICE_FROZEN,
            SERVICE_FROZEN_LONG,
            SERVICE_RESTARTED,
            ROLLING_RESTART,
            CLOCK_AHEAD,
            CLOCK_BEHIND,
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

    boolean isForgetful() {
        return FORGETFUL.contains(this);
    }

    boolean isClock() {
        return this == CLOCK_AHEAD || this == CLOCK_BEHIND;
    }

    /** What faults can hit, by name. */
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
        /** The service whose database it is in, and the table. */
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
