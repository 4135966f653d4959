package dev.warren.internal.connections;

import dev.warren.internal.connections.SessionProbe.Verdict;
import java.time.Duration;
import java.util.Objects;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A request that a connection has been waiting for at each of the watchdog's checks. Thread-safe. */
final class StalledRequest {
    private static final Logger log = LoggerFactory.getLogger(ConnectionWatchdog.class);

    /** Also the pause between two probes. It allows for sending the largest event over a slow network. */
    private static final Duration PROBED_AFTER = Duration.ofSeconds(12);

    /** After a loss, the pool may hand out further half-open connections, and each one delays the work. */
    private static final Duration PROBED_AFTER_LOSS = Duration.ofSeconds(1);

    /** For this long after the connection was closed, its session is still looked for, to release its locks. */
    private static final Duration SESSION_SOUGHT = Duration.ofMinutes(15);

    /** How long a background job may wait for a session that may or may not be working. */
    private static final Duration LONGEST_HIDDEN = Duration.ofMinutes(1);

    final PgConnection driver;
    final ConnectionWatchdog.Source source;
    final boolean isRepeatable;
    private final Thread user;
    private final DriverInternals internals;
    private final long began;
    private volatile long probedAt;
    private volatile boolean wasWorking;
    private volatile boolean wasHidden;
    private volatile boolean isSessionLeft;

    /** @param isRepeatable whether the connection may be closed if the server cannot be asked */
    StalledRequest(PgConnection driver, ConnectionWatchdog.Source source, Thread user, boolean isRepeatable) {
        this(driver, source, user, isRepeatable, System.nanoTime(), Driver.INTERNALS);
    }

    /** @param began a value of {@link System#nanoTime} */
    StalledRequest(
            PgConnection driver,
            ConnectionWatchdog.Source source,
            Thread user,
            boolean isRepeatable,
            long began,
            DriverInternals internals) {
        this.internals = internals;
        this.began = began;
        this.probedAt = began;
        this.driver = driver;
        this.source = source;
        this.isRepeatable = isRepeatable;
        this.user = user;
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Returns the connection's user on the server, which a pooler may have chosen. */
    String role() {
        return Objects.requireNonNullElse(
                driver.getParameterStatus("session_authorization"),
                driver.getQueryExecutor().getUser());
    }

    boolean mayCloseWithoutProof() {
        return isRepeatable && age().compareTo(PROBED_AFTER) > 0;
    }

    boolean isOver() {
        return isSessionLeft ? age().compareTo(SESSION_SOUGHT) > 0 : !isWaiting();
    }

    boolean isWaitingOrClosed() {
        return isWaiting() || isSessionLeft;
    }

    /** To the server, a slow upload looks like a lost client. Only the application's values can take that long. */
    boolean isUploading() {
        return !isRepeatable && internals.mayBeSending(user);
    }

    private boolean isWaiting() {
        return internals.waitingThread(driver) != null;
    }

    boolean needsProbe(boolean hasRecentLoss) {
        boolean isEarly = hasRecentLoss && !wasWorking && !wasHidden && !internals.mayBeSending(user);
        return System.nanoTime() - probedAt > (isEarly ? PROBED_AFTER_LOSS : PROBED_AFTER).toNanos();
    }

    void probed(Verdict verdict) {
        if (verdict == Verdict.WORKING) {
            probedAt = System.nanoTime();
            wasWorking = true;
        } else if (verdict == Verdict.LOST) {
            close("the server is not working on it");
        } else if (verdict == Verdict.HIDDEN) {
            hidden();
        } else if (mayCloseWithoutProof() && !wasWorking && isWaiting()) {
            // All of the pool's connections may be stuck. This makes room for the next probe.
            isSessionLeft = true;
            close("no other connection could be obtained to find out why");
        }
        isSessionLeft &= verdict == Verdict.UNKNOWN;
    }

    private void hidden() {
        probedAt = System.nanoTime();
        if (isRepeatable && age().compareTo(LONGEST_HIDDEN) > 0) {
            close("the server does not reveal whether it is working on it");
        } else if (!wasHidden && age().compareTo(PROBED_AFTER) > 0 && isWaiting()) {
            wasHidden = true;
            log.warn(
                    "Thread {} has waited {} s for the database's response. The state of its session of role {} is"
                            + " hidden, so Warren cannot tell a slow statement from a lost connection. Grant"
                            + " pg_read_all_stats to the pool's current user, and keep track_activities on",
                    user.getName(),
                    age().toSeconds(),
                    role());
        }
    }

    void reportRemainingSession(int pid) {
        log.warn(
                "Thread {} has lost its connection, but Warren may not end its session {} of role {}, which keeps its"
                        + " locks. End it with pg_terminate_backend, and grant pg_read_all_stats and pg_signal_backend"
                        + " to the pool's current user",
                user.getName(),
                pid,
                role());
    }

    private void close(String reason) {
        if (isWaiting() && !driver.getQueryExecutor().isClosed()) {
            log.warn(
                    "Thread {} has waited {} s for the database's response, and {}. Warren closes the connection, so"
                            + " the statement fails. If this repeats, check the database, the network and any proxy",
                    user.getName(),
                    age().toSeconds(),
                    reason);
            // Closing a TLS socket blocks while a write to it does.
            Thread.ofPlatform().name("database-abort").daemon().start(driver.getQueryExecutor()::abort);
        }
    }
}
