package dev.warren.internal.connections;

import dev.warren.internal.connections.SessionProbe.Verdict;
import dev.warren.internal.support.Supervisor;
import dev.warren.internal.support.Waits;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes half-open database connections on which Warren waits, so that the waiting thread gets an exception.
 *
 * <p>A socket timeout would also end slow statements of the application and waits for locks. So the watchdog asks the
 * server, on another connection, whether it is working on the statement. One thread serves all services of the process,
 * also renews each {@link TransactionLease}, and ends when none of them uses a database.
 */
public final class ConnectionWatchdog {
    private static final Logger log = LoggerFactory.getLogger(ConnectionWatchdog.class);
    private static final Duration TICK = Duration.ofSeconds(1);

    private static final Duration RECENT = Duration.ofMinutes(2);

    /** Longer than the pause between the polls of an idle service. */
    private static final int IDLE_TICKS = 6;

    private static final Set<Use> uses = ConcurrentHashMap.newKeySet();

    /** The open connections that were used, because a pool may validate them later without a timeout. */
    private static final Map<PgConnection, Source> known = new ConcurrentHashMap<>();

    private static final AtomicBoolean running = new AtomicBoolean();
    private static volatile boolean wasUsed;

    /** Provides another connection to the same database. Equal sources share a pool. */
    public interface Source {
        void withConnection(ConnectionWork work) throws SQLException;
    }

    /** Statements on a connection of a {@link Source}. */
    public interface ConnectionWork {
        void run(Connection connection) throws SQLException;
    }

    /** The time from asking a pool for a connection until that connection is back. */
    public static final class Use implements AutoCloseable {
        private final Source source;
        private final Thread thread = Thread.currentThread();
        final boolean isRepeatable = Waits.isBackgroundJob();
        private final long began = System.nanoTime();
        private volatile @Nullable PgConnection driver;

        private Use(Source source) {
            this.source = source;
        }

        public void obtained(Connection connection) throws SQLException {
            PgConnection unwrapped = Driver.physical(connection);
            if (unwrapped != null) {
                driver = unwrapped;
                known.putIfAbsent(unwrapped, source);
            }
        }

        /** To be called when its transaction has ended, before another thread can borrow the connection. */
        void endLease() {
            PgConnection ended = driver;
            if (ended != null) {
                TransactionLease.end(ended);
            }
        }

        @Override
        public void close() {
            uses.remove(this);
        }
    }

    private final Map<PgConnection, StalledRequest> roundTrips = new HashMap<>();
    private final Map<Source, Thread> probes = new HashMap<>();

    /** When a connection of a source was last found to be half open. */
    private final Map<Source, Long> losses = new ConcurrentHashMap<>();

    private final StalledLogins logins = new StalledLogins();

    private ConnectionWatchdog() {}

    public static Use begin(Source source) {
        var use = new Use(source);
        uses.add(use);
        start();
        return use;
    }

    static void start() {
        wasUsed = true;
        if (!running.get() && running.compareAndSet(false, true)) {
            Supervisor.PROCESS
                    .thread("database-watchdog", () -> false, new ConnectionWatchdog()::run)
                    .start();
        }
    }

    private static boolean isNeeded() {
        return !uses.isEmpty() || TransactionLease.areRunning();
    }

    private void run() {
        do {
            for (int idle = 0; idle < IDLE_TICKS; idle = wasUsed || isNeeded() ? 0 : idle + 1) {
                wasUsed = false;
                LockSupport.parkNanos(TICK.toNanos());
                try {
                    check();
                } catch (RuntimeException | Error e) {
                    log.error("The check for half-open database connections failed and will be repeated", e);
                }
            }
            known.clear();
            TransactionLease.forgetConnections();
            running.set(false);
        } while (isNeeded() && running.compareAndSet(false, true));
    }

    private void check() {
        TransactionLease.renewAll();
        known.keySet().removeIf(it -> it.getQueryExecutor().isClosed());
        roundTrips.values().removeIf(StalledRequest::isOver);
        losses.values().removeIf(at -> System.nanoTime() - at > RECENT.toNanos());
        probes.values().removeIf(it -> !it.isAlive());
        for (Use use : uses) {
            if (System.nanoTime() - use.began > TICK.toNanos()) {
                watch(use);
            }
        }
        logins.check(uses.stream().anyMatch(it -> it.driver == null && System.nanoTime() - it.began > TICK.toNanos()));
        var overdue = roundTrips.values().stream()
                .filter(it -> it.needsProbe(losses.containsKey(it.source)))
                .toList();
        for (StalledRequest trip : overdue) {
            probes.computeIfAbsent(
                    trip.source,
                    source -> Thread.ofVirtual()
                            .name("database-probe")
                            .start(() -> probe(
                                    source,
                                    overdue.stream()
                                            .filter(it -> it.source.equals(source))
                                            .toList())));
        }
    }

    private void watch(Use use) {
        PgConnection driver = use.driver;
        if (driver == null) {
            // The pool may be validating a connection.
            known.keySet().stream()
                    .filter(it -> Driver.isWaitingOn(it, use.thread) && use.source.equals(known.get(it)))
                    .forEach(it -> roundTrips.putIfAbsent(it, new StalledRequest(it, use.source, use.thread, true)));
        } else if (Driver.isWaiting(driver)) {
            roundTrips.putIfAbsent(driver, new StalledRequest(driver, use.source, use.thread, use.isRepeatable));
        }
    }

    private void probe(Source source, List<StalledRequest> overdue) {
        Map<StalledRequest, Verdict> verdicts = SessionProbe.ask(source, overdue);
        if (verdicts.containsValue(Verdict.LOST)) {
            losses.put(source, System.nanoTime());
        }
        overdue.forEach(trip -> trip.probed(verdicts.getOrDefault(trip, Verdict.UNKNOWN)));
    }
}
