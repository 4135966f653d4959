package dev.warren.internal.connections;

import dev.warren.internal.support.ProcessPause;
import dev.warren.internal.support.Settings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes PostgreSQL end the transaction of a frozen or unreachable instance, which closes no socket and would keep its
 * locks for hours. Thread-safe.
 *
 * <p>The lease is an {@code idle_in_transaction_session_timeout} that lasts until the transaction ends, so it needs no
 * privilege and works behind a pooler. While the process runs, the {@link ConnectionWatchdog} renews it with an empty
 * statement, so a slow handler keeps its transaction. A lock timeout in the other instances would not do: the locks
 * would stay, and every message that needs one of them would wait for hours.
 *
 * <p>Only an idle transaction ends. Those of a lost instance that wait for the same row therefore end one after
 * another, and a session that is lost while it sends a statement keeps its locks.
 */
public final class TransactionLease {
    private static final Logger log = LoggerFactory.getLogger(TransactionLease.class);

    private static final String SETTING = "idle_in_transaction_session_timeout";
    private static final Duration LENGTH = ProcessPause.addedTo(Duration.ofSeconds(20));
    private static final Duration RENEWED_AFTER = Duration.ofSeconds(5);

    /** A session with a timeout of its own up to this length needs no lease. */
    private static final Duration SUFFICIENT = Duration.ofMinutes(1);

    private static final String VALUE = "'" + LENGTH.toSeconds() + "s'";
    private static final String SET = "set local " + SETTING + " = " + VALUE;

    /** As a subquery, it runs once for all rows. */
    private static final String COLUMN = ", (select set_config('" + SETTING + "', " + VALUE + ", true)) as lease";

    private static final String RENEW = "/* Warren keeps this transaction alive */";
    private static final String HAND_BACK = "select set_config('" + SETTING + "', '%s', true) where current_setting('"
            + SETTING + "')::interval = " + VALUE;

    private static final TransactionLease NONE = new TransactionLease(null, Duration.ZERO);
    private static final Map<PgConnection, Duration> ownTimeouts = new ConcurrentHashMap<>();
    private static final Map<PgConnection, TransactionLease> leases = new ConcurrentHashMap<>();

    private final @Nullable PgConnection driver;

    /** The session's timeout outside the lease; zero if it has none. */
    private final Duration ownTimeout;

    private final long began = System.nanoTime();
    private volatile long renewedAt = began;
    private volatile boolean isRenewing;
    private volatile boolean isHandedBack;

    private TransactionLease(@Nullable PgConnection driver, Duration ownTimeout) {
        this.driver = driver;
        this.ownTimeout = ownTimeout;
    }

    /**
     * Returns a lease that takes effect with the statement that has its {@link #column}. The first call for a physical
     * connection takes a round trip.
     */
    public static TransactionLease of(Connection transaction) throws SQLException {
        return of(transaction, true);
    }

    /** Starts a lease with a statement of its own, which is deferred if possible. */
    public static void begin(Connection transaction) throws SQLException {
        of(transaction, true).set(transaction);
    }

    /** Like {@link #begin}, on a connection whose timeout may be lifted for the moment, as for a migration. */
    public static void beginJob(Connection transaction) throws SQLException {
        of(transaction, false).set(transaction);
    }

    private static TransactionLease of(Connection transaction, boolean remembersTimeout) throws SQLException {
        Connection target = Pipeline.target(transaction);
        PgConnection driver = Driver.physical(target);
        if (driver == null) {
            return NONE;
        }
        Duration own = ownTimeouts.get(driver);
        if (own == null) {
            // During a lease, the server would report that lease, and no later transaction would get one.
            TransactionLease running = leases.get(driver);
            own = running == null ? currentTimeout(target) : running.ownTimeout;
            if (remembersTimeout) {
                ownTimeouts.put(driver, own);
            }
        }
        return own.isPositive() && own.compareTo(SUFFICIENT) <= 0 ? NONE : start(driver, own);
    }

    /** SHOW takes no snapshot, so the transaction can still set its isolation level. */
    private static Duration currentTimeout(Connection connection) throws SQLException {
        try (var show = connection.prepareStatement("show " + SETTING);
                var row = show.executeQuery()) {
            row.next();
            String shown = row.getString(1);
            return shown.equals("0") ? Duration.ZERO : Settings.duration(shown.replace("min", "m"));
        }
    }

    static TransactionLease start(PgConnection driver, Duration ownTimeout) {
        var lease = new TransactionLease(driver, ownTimeout);
        leases.put(driver, lease);
        ConnectionWatchdog.start();
        return lease;
    }

    private void set(Connection transaction) throws SQLException {
        if (driver != null && transaction instanceof Pipeline.Pipelined it) {
            it.pipeline().add(SET, Pipeline.Parameters.NONE, null);
        } else if (driver != null) {
            try (var statement = transaction.prepareStatement(SET)) {
                statement.executeUpdate();
            }
        }
    }

    /** Returns the text to append to a select list or a {@code RETURNING} clause. It has no effect without a row. */
    public String column() {
        return driver == null ? "" : COLUMN;
    }

    /** Returns whether a transaction failed because its process had stood still, or could not reach the database. */
    public boolean hasEnded(Throwable failure) {
        return driver != null
                && !isHandedBack
                && System.nanoTime() - renewedAt >= LENGTH.minus(RENEWED_AFTER).toNanos()
                && Failures.sqlState(failure).filter("25P03"::equals).isPresent();
    }

    /** To be called before a connection returns to its pool. Other leases end when a renewal finds no transaction. */
    static void end(PgConnection driver) {
        leases.remove(driver);
    }

    static boolean areRunning() {
        return !leases.isEmpty();
    }

    static void forgetConnections() {
        ownTimeouts.clear();
    }

    /** Never blocks. Each renewal has a thread, because it waits for the statement that its connection is running. */
    static void renewAll() {
        ownTimeouts.keySet().removeIf(it -> it.getQueryExecutor().isClosed());
        leases.forEach((driver, lease) -> {
            if (!lease.isRenewing && System.nanoTime() - lease.renewedAt >= RENEWED_AFTER.toNanos()) {
                lease.isRenewing = true;
                try {
                    // Not virtual, because the application's virtual threads can occupy all carriers.
                    Thread.ofPlatform().name("database-lease").daemon().start(() -> lease.renew(driver));
                } catch (OutOfMemoryError e) {
                    lease.isRenewing = false;
                    throw e;
                }
            }
        });
    }

    /** The driver serializes round trips, and these statements begin no transaction if this one has just ended. */
    private void renew(PgConnection connection) {
        try {
            if (connection.isClosed() || connection.getTransactionState() == TransactionState.IDLE) {
                leases.remove(connection, this);
            } else if (ownTimeout.isPositive() && System.nanoTime() - began > ownTimeout.toNanos()) {
                // Further renewals would defeat the timeout that the operator has chosen.
                connection
                        .execSQLQuery(HAND_BACK.formatted(Long.toString(ownTimeout.toMillis())))
                        .getStatement()
                        .close();
                isHandedBack = true;
                leases.remove(connection, this);
            } else {
                connection.execSQLUpdate(RENEW);
                renewedAt = System.nanoTime();
            }
        } catch (SQLException | RuntimeException e) {
            // The transaction's own thread gets the same failure with its next statement.
            log.debug("Could not renew the lease of a transaction: {}", e.toString());
        } finally {
            isRenewing = false;
        }
    }
}
