package dev.warren.internal.connections;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.QueryExecutorBase;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.jdbc.PreferQueryMode;
import org.postgresql.util.ByteStreamWriter;
import org.slf4j.LoggerFactory;

/**
 * What Warren assumes about the driver where it has no API. An assumption that turns out to be false is logged and no
 * longer used. Thread-safe.
 */
final class DriverInternals {
    private final String senderClass;

    /** Returns the owner of the lock that the driver holds during each round trip. */
    private volatile @Nullable MethodHandle lockOwner;

    private volatile boolean showsSending = true;
    private volatile boolean allowsOwnBegin;
    private volatile boolean isChecked;

    /** @param senderClass whose methods {@code send…} are on a thread's stack while it sends a statement */
    DriverInternals(String lockField, String senderClass) {
        this.senderClass = senderClass;
        try {
            Field lock = QueryExecutorBase.class.getDeclaredField(lockField);
            var lookup = MethodHandles.privateLookupIn(lock.getType(), MethodHandles.lookup());
            lock.setAccessible(true);
            lockOwner = MethodHandles.filterReturnValue(
                    lookup.unreflectGetter(lock),
                    lookup.findVirtual(lock.getType(), "getOwner", MethodType.methodType(Thread.class)));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            giveUpLock(e.toString());
        }
    }

    /** Returns null if the connection is not in a round trip, or if that is unknown. Never blocks. */
    @Nullable
    Thread waitingThread(PgConnection connection) {
        MethodHandle owner = lockOwner;
        try {
            return owner == null ? null : (Thread) owner.invoke(connection.getQueryExecutor());
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            giveUpLock(e.toString());
            return null;
        }
    }

    /** Returns true if the thread is sending a statement, or if that is unknown. */
    boolean mayBeSending(Thread thread) {
        return !showsSending
                || Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(senderClass)
                                && frame.getMethodName().startsWith("send"));
    }

    /** Returns whether {@link Driver#executeWithOwnBegin} is known to leave its transaction open. */
    boolean allowsOwnBegin() {
        return allowsOwnBegin;
    }

    /** Tries the assumptions, once, on a connection that has auto-commit off and no transaction. Leaves it so. */
    void check(Connection connection) throws SQLException {
        PgConnection driver = isChecked ? null : Driver.physical(connection);
        if (driver == null || driver.getAutoCommit() || driver.getTransactionState() != TransactionState.IDLE) {
            return;
        }
        try (var begin = driver.prepareStatement("begin")) {
            Driver.executeWithOwnBegin(begin);
        }
        // JDBC allows a driver to commit whenever the auto-commit mode changes.
        boolean staysOpen = driver.getTransactionState() == TransactionState.OPEN;
        // In simple mode, the driver reads the values before it sends anything.
        if (driver.getPreferQueryMode() != PreferQueryMode.SIMPLE) {
            checkRoundTrip(driver);
        }
        driver.rollback();
        if (!staysOpen) {
            report("each transaction begins with a separate statement", "it ends a transaction that it did not begin");
        }
        allowsOwnBegin = staysOpen;
        isChecked = true;
    }

    private void checkRoundTrip(PgConnection driver) throws SQLException {
        var value = new ByteStreamWriter() {
            boolean wasLocked;
            boolean wasSending;

            @Override
            public int getLength() {
                return 1;
            }

            @Override
            public void writeTo(ByteStreamTarget target) throws IOException {
                wasLocked = Thread.currentThread().equals(waitingThread(driver));
                wasSending = mayBeSending(Thread.currentThread());
                target.getOutputStream().write(0);
            }
        };
        try (var query = driver.prepareStatement("select ?::bytea")) {
            query.setObject(1, value);
            query.execute();
        }
        if (lockOwner != null && (!value.wasLocked || waitingThread(driver) != null)) {
            giveUpLock("its lock does not show a round trip");
        }
        if (!value.wasSending) {
            showsSending = false;
            report(
                    "the application's statements keep waiting on a half-open connection unless the JDBC URL has a"
                            + " socketTimeout",
                    "a stack trace does not show that a statement is being sent");
        }
    }

    private void giveUpLock(String cause) {
        lockOwner = null;
        report("half-open connections are not detected unless the JDBC URL has a socketTimeout", cause);
    }

    private static void report(String consequence, String cause) {
        LoggerFactory.getLogger(ConnectionWatchdog.class)
                .warn(
                        "DRIVER_UNSUPPORTED: with this version of the PostgreSQL driver, {}. Use a version from"
                                + " 42.7.4 to 42.7.15. Cause: {}",
                        consequence,
                        cause);
    }
}
