package dev.warren.internal.handlers;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Undoes each failed call of a listener whose advice may repeat it or swallow its exception. All of that happens in one
 * transaction, which would otherwise commit what the failed call has changed and published.
 *
 * <p>A framework adds {@link #isolate} directly around the method, and {@link #rethrow} directly around the method's
 * transaction advice, which must not see the failure because it would mark the transaction as rollback-only.
 */
public final class AdvisedCalls implements AutoCloseable {
    private static final ThreadLocal<AdvisedCalls> CURRENT = new ThreadLocal<>();

    /** Continues with the rest of the advice and the method. */
    public interface Proceed {
        @Nullable
        Object run() throws Throwable;
    }

    private final Connection connection;
    private final ListenerTransaction transaction;
    private @Nullable Throwable failure;

    private AdvisedCalls(Connection connection, ListenerTransaction transaction) {
        this.connection = connection;
        this.transaction = transaction;
    }

    static AdvisedCalls begin(Connection connection, ListenerTransaction transaction) {
        var calls = new AdvisedCalls(connection, transaction);
        CURRENT.set(calls);
        return calls;
    }

    /** @param mark is called before the method, and returns how to reset the framework's state after a rollback */
    public static @Nullable Object isolate(Proceed method, Supplier<Runnable> mark) throws Throwable {
        AdvisedCalls calls = CURRENT.get();
        if (calls == null) {
            return method.run();
        }
        calls.transaction.flush().run();
        Runnable reset = mark.get();
        Savepoint savepoint = calls.connection.setSavepoint();
        // Another listener that this one calls is an ordinary method.
        CURRENT.remove();
        try {
            Object result = method.run();
            calls.transaction.flush().run();
            calls.connection.releaseSavepoint(savepoint);
            return result;
        } catch (Throwable e) {
            if (!calls.transaction.keepsChanges().test(e)) {
                calls.rollBack(savepoint, reset, e);
            }
            calls.failure = e;
            return null;
        } finally {
            CURRENT.set(calls);
        }
    }

    private void rollBack(Savepoint savepoint, Runnable reset, Throwable cause) throws Throwable {
        try {
            connection.rollback(savepoint);
        } catch (SQLException e) {
            cause.addSuppressed(e);
            throw cause;
        }
        reset.run();
    }

    public static @Nullable Object rethrow(Proceed transactionAdvice) throws Throwable {
        AdvisedCalls calls = CURRENT.get();
        Object result = transactionAdvice.run();
        Throwable thrown = calls == null ? null : calls.failure;
        if (calls != null && thrown != null) {
            calls.failure = null;
            throw thrown;
        }
        return result;
    }

    @Override
    public void close() {
        CURRENT.remove();
    }
}
