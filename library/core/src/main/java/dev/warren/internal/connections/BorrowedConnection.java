package dev.warren.internal.connections;

import static org.postgresql.core.TransactionState.IDLE;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection from the application's pool. {@link #close} returns it as it was borrowed and without an open transaction,
 * because many pools reset nothing. Not thread-safe.
 */
public final class BorrowedConnection implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(BorrowedConnection.class);

    /** The connection that callers get. It notices their changes. */
    private interface Watched extends Connection {
        BorrowedConnection owner();
    }

    private record Pool(DataSource database) implements ConnectionWatchdog.Source {
        @Override
        public void withConnection(ConnectionWatchdog.ConnectionWork work) throws SQLException {
            try (var borrowed = forReading(database)) {
                work.run(borrowed.connection());
            }
        }
    }

    private final ConnectionWatchdog.Use use;
    private final Connection pooled;
    private final Connection watched;
    private final ChangedSettings changes;
    private boolean borrowedAutoCommit;
    private boolean ownsTransaction;
    private boolean returned;
    private boolean refusesCommits;
    private Driver.@Nullable Statements nextCommit;

    private BorrowedConnection(ConnectionWatchdog.Use use, Connection pooled) {
        this.use = use;
        this.pooled = pooled;
        this.changes = new ChangedSettings(pooled);
        this.watched = (Connection) Proxy.newProxyInstance(
                BorrowedConnection.class.getClassLoader(), new Class<?>[] {Watched.class}, this::intercept);
    }

    /** Borrows a connection and turns auto-commit off. */
    public static BorrowedConnection forTransactions(DataSource database) throws SQLException {
        return borrow(database, false);
    }

    /** Borrows a connection on which each statement is committed. */
    public static BorrowedConnection inAutoCommit(DataSource database) throws SQLException {
        return borrow(database, true);
    }

    /** Borrows a connection in the pool's mode. A data source may hand out the caller's transaction, which then stays open. */
    public static BorrowedConnection forReading(DataSource database) throws SQLException {
        return borrow(database, null);
    }

    private static BorrowedConnection borrow(DataSource database, @Nullable Boolean autoCommit) throws SQLException {
        var use = ConnectionWatchdog.begin(new Pool(database));
        Connection pooled = null;
        boolean isChecking = false;
        try {
            pooled = Borrowing.from(database, use.isRepeatable);
            use.obtained(pooled);
            var borrowed = new BorrowedConnection(use, pooled);
            borrowed.borrowedAutoCommit = pooled.getAutoCommit();
            borrowed.ownsTransaction = autoCommit != null || borrowed.borrowedAutoCommit || isIdle(pooled);
            if (autoCommit != null) {
                pooled.setAutoCommit(autoCommit);
                // A check that fails may leave its transaction open.
                isChecking = true;
                Driver.INTERNALS.check(pooled);
            }
            return borrowed;
        } catch (Throwable e) {
            try (use;
                    Connection obtained = pooled) {
                if (obtained != null && (isChecking || Eviction.isBroken(obtained))) {
                    Eviction.abort(obtained);
                }
            } catch (SQLException | RuntimeException cleanup) {
                e.addSuppressed(cleanup);
            }
            throw e;
        }
    }

    private static boolean isIdle(Connection connection) throws SQLException {
        return connection.isWrapperFor(BaseConnection.class)
                && connection.unwrap(BaseConnection.class).getTransactionState() == IDLE;
    }

    public Connection connection() {
        return watched;
    }

    private @Nullable Object intercept(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (refusesCommits
                && (method.getName().equals("commit")
                        || (method.getName().equals("setAutoCommit") && arguments[0].equals(true)))) {
            throw new SQLException(
                    "A handler must not commit, because Warren commits its changes together with the inbox row. Remove"
                            + " the call of %s, or make the handler non-transactional".formatted(method.getName()),
                    "2D000");
        }
        switch (method.getName()) {
            case "owner" -> {
                return this;
            }
            case "equals" -> {
                return proxy == arguments[0];
            }
            case "close" -> {
                close();
                return null;
            }
            case "commit" -> {
                Driver.Statements instead = nextCommit;
                nextCommit = null;
                if (instead != null) {
                    return instead.run();
                }
            }
            case "abort" -> {
                Eviction.abort(pooled);
                return null;
            }
            default -> changes.before(method.getName());
        }
        try {
            return method.invoke(pooled, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Has no effect on a connection that the application's transaction manager has borrowed. */
    public static void refuseCommits(@Nullable Connection transaction, boolean refuses) {
        if (transaction instanceof Watched it) {
            it.owner().refusesCommits = refuses;
        }
    }

    /** Undoes a {@code setSchema} within the transaction, so that Warren's next statement finds its tables. */
    public static void restoreSchema(Connection transaction) throws SQLException {
        if (transaction instanceof Watched it) {
            it.owner().changes.restoreSchema();
        }
    }

    /**
     * Returns whether a commit that is sent as SQL, together with other statements, has the same result as {@link #commit}
     * followed by a new borrowing.
     */
    public static boolean mayCommitInStatement(Connection transaction) throws SQLException {
        return transaction instanceof Watched it
                && it.owner().changes.isEmpty()
                && !transaction.getAutoCommit()
                && Driver.sendsStatementsUnchanged(transaction);
    }

    /** Returns whether the transaction has not begun, and {@link Driver#executeWithOwnBegin} begins it as the driver would. */
    public static boolean mayBeginInStatement(Connection transaction) throws SQLException {
        return transaction instanceof Watched it
                && Driver.INTERNALS.allowsOwnBegin()
                && isIdle(it.owner().pooled)
                && Driver.isDirect(it.owner().pooled)
                && mayCommitInStatement(transaction)
                && !transaction.isReadOnly();
    }

    /** Commits, unless the caller's code has already done so by turning auto-commit on. */
    public void commit() throws SQLException {
        if (!pooled.getAutoCommit()) {
            // A pooler may give the session to another client after the commit.
            changes.restoreSchema();
            pooled.commit();
            changes.committed();
        }
    }

    /** Replaces the next call of {@code commit} on {@link #connection}; null restores it. */
    public void replaceCommit(Driver.@Nullable Statements instead) {
        nextCommit = instead;
    }

    /** Ends as a transaction manager does. If auto-commit was on, that commits what its callbacks have written. */
    public void restoreAutoCommit() throws SQLException {
        if (!returned && !Eviction.isBroken(pooled)) {
            pooled.setAutoCommit(borrowedAutoCommit);
        }
    }

    /** Never throws, because the work may be committed. A connection that cannot be reset is aborted. */
    @Override
    public void close() {
        if (returned) {
            return;
        }
        returned = true;
        try (use;
                pooled) {
            resetOrAbort();
        } catch (SQLException | RuntimeException e) {
            log.debug("A database connection could not be reset and was discarded: {}", e.getMessage());
        }
    }

    private void resetOrAbort() throws SQLException {
        try {
            if (pooled.isClosed()) {
                return;
            }
            if (Eviction.isBroken(pooled)) {
                Eviction.abort(pooled);
            } else if (ownsTransaction) {
                reset();
            }
        } catch (Throwable e) {
            Eviction.abort(pooled);
            throw e;
        }
    }

    private void reset() throws SQLException {
        if (!pooled.getAutoCommit()) {
            pooled.rollback();
        }
        use.endLease();
        if (!changes.isEmpty()) {
            pooled.setAutoCommit(true);
            changes.restoreAll();
        }
        pooled.setAutoCommit(borrowedAutoCommit);
    }
}
