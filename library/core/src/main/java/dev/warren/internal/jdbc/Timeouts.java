package dev.warren.internal.jdbc;

import static org.postgresql.core.TransactionState.IDLE;

import dev.warren.internal.connections.Driver;
import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.connections.Forwarding.Call;
import dev.warren.internal.support.ProcessPause;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;

/**
 * PostgreSQL's {@code statement_timeout}, {@code lock_timeout} and {@code idle_in_transaction_session_timeout} for new
 * connections. They are not sent as startup options, because PgBouncer refuses those.
 */
public record Timeouts(Duration statement, Duration lock, Duration idleInTransaction) {

    /** A process that may stand still keeps its transactions for that long too. Zero means no limit. */
    public Timeouts {
        idleInTransaction = idleInTransaction.isZero() ? idleInTransaction : ProcessPause.addedTo(idleInTransaction);
    }

    /** Sets them once, on a connection that has a session of its own and is in auto-commit mode. */
    public void setForSession(Connection connection) throws SQLException {
        set(connection, "session");
    }

    /**
     * Returns a connection that sets them in each transaction, for use behind a {@link Pooler}. That costs one round
     * trip per transaction, and two per prepared statement in auto-commit mode.
     */
    public Connection setInEachTransaction(Connection connection) throws SQLException {
        var driver = connection.unwrap(BaseConnection.class);
        return Forwarding.to(connection, Connection.class, call -> {
            if (call.name().equals("isWrapperFor") && call.arguments()[0] == Driver.PreparesTransactions.class) {
                return true;
            }
            // A savepoint can begin a transaction too.
            if (call.name().equals("setSavepoint") && !driver.getAutoCommit() && driver.getTransactionState() == IDLE) {
                set(driver, "local");
            }
            Object result = call.proceed();
            if (result instanceof Statement created) {
                return Forwarding.to(
                        created,
                        call.method().getReturnType(),
                        use -> use.name().startsWith("execute") ? execute(driver, created, use) : use.proceed());
            }
            return result;
        });
    }

    private @Nullable Object execute(BaseConnection connection, Statement executed, Call call) throws SQLException {
        if (connection.getTransactionState() != IDLE) {
            return call.proceed();
        }
        if (!connection.getAutoCommit()) {
            set(connection, "local");
            return call.proceed();
        }
        if (executed instanceof PreparedStatement) {
            // A cursor would end with the transaction. The driver uses none in auto-commit mode either.
            executed.setFetchSize(0);
            return Driver.inTransaction(connection, () -> {
                set(connection, "local");
                return call.proceed();
            });
        }
        // This may be DDL that cannot run in a transaction, so the driver cancels it instead of the server.
        if (executed.getQueryTimeout() == 0) {
            executed.setQueryTimeout((int) statement.toSeconds());
        }
        return call.proceed();
    }

    private void set(Connection connection, String scope) throws SQLException {
        try (var settings = connection.createStatement()) {
            settings.execute("""
                    set %1$s statement_timeout = %2$s;
                    set %1$s lock_timeout = %3$s;
                    set %1$s idle_in_transaction_session_timeout = %4$s""".formatted(scope, statement.toMillis(), lock.toMillis(), idleInTransaction.toMillis()));
        }
    }
}
