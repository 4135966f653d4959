package dev.warren.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Detects code that runs after the commit or rollback of its transaction. Spring still hands out the transaction's
 * connection there, even to {@code @Transactional} methods, but it does not commit again.
 */
final class CompletedTransactions implements TransactionExecutionListener {

    /** Spring's connection holders, which it discards with their transactions. */
    private final Set<Object> completed = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    void observe(ConfigurableTransactionManager manager) {
        // The application may have set an immutable collection.
        var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
        listeners.remove(this);
        listeners.add(this);
        manager.setTransactionExecutionListeners(listeners);
    }

    /** Returns whether the transaction that Spring reports for the calling thread has ended already. */
    boolean includesCurrent(DataSource database) {
        Object holder = TransactionSynchronizationManager.getResource(database);
        // Spring ends synchronization before it calls event listeners; this also covers managers that are not beans.
        return holder != null
                && (!TransactionSynchronizationManager.isSynchronizationActive() || completed.contains(holder));
    }

    /** Follows only the transaction's own connection, because those of other managers stay bound to the thread. */
    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure == null
                && transaction.isNewTransaction()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && transaction instanceof DefaultTransactionStatus status
                && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
                && jdbc.hasConnectionHolder()) {
            completed.remove(jdbc.getConnectionHolder());
            TransactionSynchronizationManager.registerSynchronization(new Completion(jdbc.getConnectionHolder()));
        }
    }

    private final class Completion implements TransactionSynchronization {

        private final Object holder;

        Completion(Object holder) {
            this.holder = holder;
        }

        @Override
        public int getOrder() {
            return Ordered.HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            completed.add(holder);
        }

        @Override
        public void afterCompletion(int status) {
            completed.add(holder);
        }
    }
}
