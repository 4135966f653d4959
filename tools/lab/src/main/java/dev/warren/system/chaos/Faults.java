package dev.warren.system.chaos;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.stripe.StripeGate.Luck;
import dev.warren.system.chaos.Schedule.Planned;
import dev.warren.system.chaos.runner.CrashFaults;
import dev.warren.system.chaos.runner.Fault;
import dev.warren.system.check.Evidence.Instances.Pause;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.collect.Interference;
import dev.warren.system.http.Edge;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Database;
import dev.warren.system.rig.Disruption;
import dev.warren.system.rig.Disruption.Direction;
import dev.warren.system.rig.Disruption.Reply;
import dev.warren.system.rig.MailGate;
import dev.warren.system.rig.MailGate.Mood;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.Site.Extras;
import dev.warren.system.rig.TcpProxy;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the faults of the shop, and records the effects that the checker must expect. Only crashes may be concurrent. */
final class Faults {

    /** Longer than any timeout of the runtime, and shorter than an order's deadline. */
    static final Duration CLOCK_OFFSET = Duration.ofSeconds(30);

    private static final Duration DELAY = Duration.ofMillis(30);
    private static final Duration JITTER = Duration.ofMillis(120);
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration SEEN = Duration.ofSeconds(30);

    private final Rig rig;
    private final Plan plan;
    private final Broker broker;
    private final Database database;
    private final Random random;
    private final MessageFaults messages;
    private final CrashFaults crashes = new CrashFaults();
    private final List<Traffic.Poison> poison = new ArrayList<>();
    private final List<Pause> pauses = new ArrayList<>();

    Faults(Rig rig, Plan plan) {
        this.rig = rig;
        this.plan = plan;
        broker = rig.broker();
        database = rig.database();
        random = new Random(plan.seed());
        messages = new MessageFaults(broker, poison::add, random);
    }

    /** @param unrecorded how many emails the mail server may have accepted without the sender recording it */
    Interference interference(int unrecorded) {
        MailGate gate = rig.mailGate();
        return new Interference(poison, gate.refused(), gate.hangUps() + unrecorded, pauses);
    }

    /** The caller must inject it at once, because its measurement and the period that it repairs begin now. */
    Fault of(Planned planned) {
        String target = planned.target();
        return switch (planned.kind()) {
            case SERVICE_KILLED, SERVICES_KILLED -> ended(target, ServiceProcess::kill);
            case SERVICE_RESTARTED -> ended(target, ServiceProcess::stop);
            case SERVICE_FROZEN, SERVICE_FROZEN_LONG -> frozen(rig.service(target));
            case CLOCK_AHEAD -> clockOff(rig.service(target), CLOCK_OFFSET);
            case CLOCK_BEHIND -> clockOff(rig.service(target), CLOCK_OFFSET.negated());
            case CRASH -> crash(Crash.parse(target), plan.endsSequence(planned));
            case ROLLING_RESTART -> Fault.once(() -> rig.services().forEach(Faults::restart));
            case BROKER_KILLED -> new Fault(broker::kill, broker::start);
            case BROKER_RESTARTED -> new Fault(broker::stop, broker::start);
            case BROKER_FROZEN -> new Fault(broker::pause, broker::resume);
            case CONNECTIONS_CLOSED -> Fault.once(() -> broker.admin().closeConnections(broker.vhost()));
            case MEMORY_ALARM ->
                new Fault(
                        () -> broker.control("set_vm_memory_high_watermark", "absolute", "1"),
                        () -> broker.control("set_vm_memory_high_watermark", "absolute", "2GB"));
            case DISK_ALARM ->
                new Fault(
                        () -> broker.control("set_disk_free_limit", "1000000GB"),
                        () -> broker.control("set_disk_free_limit", "200MB"));
            case PASSWORD_CHANGED -> passwordChanged(target);
            case BINDING_DELETED -> messages.unbound(target);
            case DATABASE_STOPPED -> new Fault(database::stopImmediately, database::start);
            case DATABASE_KILLED -> new Fault(database::kill, database::start);
            case BACKENDS_TERMINATED -> Fault.once(() -> endSessions(target));
            case TABLE_LOCKED, TABLE_LOCKED_LONG -> tableLocked(target);
            case BROKER_SLOW -> problem(toBroker(target), Disruption.delay(DELAY, JITTER, random));
            case DATABASE_SLOW -> problem(toDatabase(target), Disruption.delay(DELAY, JITTER, random));
            case BROKER_CUT, BROKER_CUT_LONG -> new Fault(toBroker(target)::cut, toBroker(target)::heal);
            case DATABASE_CUT -> new Fault(toDatabase(target)::cut, toDatabase(target)::heal);
            case BROKER_RESET -> Fault.once(toBroker(target)::reset);
            case DATABASE_RESET -> Fault.once(toDatabase(target)::reset);
            case BROKER_MUTE -> problem(toBroker(target), Disruption.halfOpen(Direction.TO_CLIENT));
            case BROKER_DEAF -> problem(toBroker(target), Disruption.halfOpen(Direction.TO_SERVER));
            case DATABASE_MUTE -> problem(toDatabase(target), Disruption.halfOpen(Direction.TO_CLIENT));
            case CONFIRM_LOST -> problem(toBroker(target), Disruption.lostReply(Reply.CONFIRMED));
            case CONFIRM_SWALLOWED -> problem(toBroker(target), Disruption.swallowedReply(Reply.CONFIRMED));
            case COMMIT_REPLY_LOST -> problem(toDatabase(target), Disruption.lostReply(Reply.COMMITTED));
            case COMMIT_REPLY_SWALLOWED -> problem(toDatabase(target), Disruption.swallowedReply(Reply.COMMITTED));
            case DUPLICATES -> messages.duplicated(target);
            case REORDERING -> messages.shuffled(target);
            case POISON -> messages.poison(target);
            case PROVIDER_FAILING ->
                provider(
                        Map.of("failureRate", 0.5),
                        Luck.FAILS_BEFORE,
                        Luck.NONE,
                        Luck.FAILS_AFTER,
                        Luck.NONE,
                        Luck.CUT,
                        Luck.NONE,
                        Luck.TOO_MANY);
            case PROVIDER_SLOW -> provider(Map.of("latency", "1500ms"), Luck.LATE, Luck.NONE, Luck.NONE);
            case PROVIDER_OUT -> provider(Map.of("outage", true), Luck.UNREACHABLE);
            case PROVIDER_DECLINING -> provider(Map.of("declineRate", 0.5), Luck.DECLINES, Luck.NONE, Luck.NONE);
            case MAIL_BUSY -> mail(Mood.BUSY);
            case MAIL_REFUSING -> mail(Mood.REFUSING);
            case MAIL_DROPPED -> mail(Mood.HANGING_UP);
            case MAIL_SLOW -> mail(Mood.SLOW);
        };
    }

    private Fault crash(Crash crash, boolean isLast) {
        return crashes.of(rig.service(crash.service()), crash.point(), crash.nth(), isLast);
    }

    private TcpProxy toBroker(String service) {
        return rig.service(service).toBroker();
    }

    private TcpProxy toDatabase(String service) {
        return rig.service(service).toDatabase();
    }

    private static Fault problem(TcpProxy proxy, Disruption disruption) {
        return new Fault(() -> proxy.problem(disruption), proxy::heal);
    }

    private Fault mail(Mood mood) {
        return new Fault(() -> rig.mailGate().mood(mood), () -> rig.mailGate().mood(Mood.KIND));
    }

    /** @param names joined by {@code +} */
    private Fault ended(String names, Consumer<ServiceProcess> end) {
        List<ServiceProcess> services =
                Stream.of(names.split("\\+")).map(rig::service).toList();
        return new Fault(() -> services.forEach(end), () -> start(services));
    }

    private static void restart(ServiceProcess service) {
        service.stop();
        start(List.of(service));
    }

    private static void start(List<ServiceProcess> services) {
        services.stream().filter(service -> !service.isAlive()).forEach(ServiceProcess::launch);
        services.forEach(ServiceProcess::awaitReady);
    }

    private static Fault clockOff(ServiceProcess service, Duration offset) {
        return new Fault(
                () -> {
                    service.stop();
                    service.launch(Extras.flags("-Dwarren.clock-offset=" + offset));
                    service.awaitReady();
                },
                () -> restart(service));
    }

    /** Records when another service's registry shows it as suspect, as gone, and as up again. */
    private Fault frozen(ServiceProcess service) {
        Edge observer = rig.services().stream()
                .filter(other -> !other.name().equals(service.name()))
                .findFirst()
                .orElseThrow()
                .edge();
        Instant paused = Instant.now();
        var suspect = new CompletableFuture<Instant>();
        var gone = new CompletableFuture<Instant>();
        return new Fault(
                () -> {
                    service.pause();
                    Thread.startVirtualThread(() -> suspect.complete(seen(service, "SUSPECT", observer)));
                    Thread.startVirtualThread(() -> gone.complete(seen(service, "GONE", observer)));
                },
                () -> {
                    service.resume();
                    Instant resumed = Instant.now();
                    Instant returned = seen(service, "UP", observer);
                    pauses.add(new Pause(
                            service.instance(), paused, suspect.getNow(null), gone.getNow(null), resumed, returned));
                });
    }

    /** Returns when the registry first showed this state, or null if it did not within half a minute. */
    private static @Nullable Instant seen(ServiceProcess service, String state, Edge observer) {
        boolean isSeen = Await.until(SEEN, () -> {
            Map<String, String> known = observer.known();
            return !known.isEmpty()
                    && known.getOrDefault(service.instance(), "GONE").equals(state);
        });
        return isSeen ? Instant.now() : null;
    }

    /** Clients with the old password are disconnected, and cannot log in again. */
    private Fault passwordChanged(String service) {
        return new Fault(
                () -> {
                    broker.admin().putUser(service, Secrets.newPassword(), "management");
                    broker.control("close_all_user_connections", service, "password changed");
                },
                () -> broker.admin().putUser(service, broker.password(service), "management"));
    }

    private void endSessions(String service) throws SQLException {
        try (var connection = database.connect(service);
                var end = connection.prepareStatement(
                        "select pg_terminate_backend(pid) from pg_stat_activity where usename = ?")) {
            end.setString(1, rig.database().nameFor(service));
            end.execute();
        }
    }

    /**
     * Holds an exclusive lock on a table, in a transaction that does nothing else.
     *
     * @param target the service and the table, such as {@code order-service/outbox}
     */
    private Fault tableLocked(String target) {
        String[] names = target.split("/");
        var locking = new AtomicReference<Connection>();
        return new Fault(
                () -> {
                    Connection connection = database.connect(names[0]);
                    locking.set(connection);
                    connection.setAutoCommit(false);
                    try (var sql = connection.createStatement()) {
                        sql.execute(
                                "lock table " + sql.enquoteIdentifier(names[1], false) + " in access exclusive mode");
                    }
                },
                () -> {
                    if (locking.get() != null) {
                        locking.get().close();
                    }
                });
    }

    /**
     * @param switches the switches of the simulated provider to turn on; all others are turned off
     * @param outcomes what happens to the requests to Stripe, in rotation
     */
    private Fault provider(Map<String, Object> switches, Luck... outcomes) {
        if (rig.paysWithStripe()) {
            var turn = new AtomicInteger();
            return new Fault(
                    () -> rig.stripe().luck(request -> outcomes[turn.getAndIncrement() % outcomes.length]), () -> {
                        rig.stripe().luck(request -> Luck.NONE);
                        // A partial refund keeps its key, so the shop would not become idle for a day.
                        rig.stripe().expireFailedRefunds();
                    });
        }
        return new Fault(() -> turn(switches), () -> turn(Map.of()));
    }

    private void turn(Map<String, Object> switches) {
        ServiceProcess payments = rig.service("payment-service");
        boolean isTurned = Await.until(SOON, () -> {
            try {
                return payments.edge().put("/simulated-provider", switches).status() == 200;
            } catch (IOException e) {
                return false;
            }
        });
        if (!isTurned) {
            throw new LocalException(
                    "PROVIDER_UNCHANGED",
                    "PUT /simulated-provider %s did not return 200 within %s; see %s"
                            .formatted(switches, SOON, payments.log()));
        }
    }
}
