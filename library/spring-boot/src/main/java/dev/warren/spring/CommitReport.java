package dev.warren.spring;

import dev.warren.internal.publish.TransactionEvents;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.ResourceHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Reports the end of the current Spring transaction to Warren. */
final class CommitReport implements TransactionSynchronization {

    private final TransactionEvents transaction;

    private CommitReport(TransactionEvents transaction) {
        this.transaction = transaction;
    }

    static void register(TransactionEvents transaction) {
        TransactionSynchronizationManager.registerSynchronization(new CommitReport(transaction));
    }

    /** The application's after-commit callbacks may be slow, fail, or wait for the event's effect. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        // Registered this late so that it follows the application's callbacks of the same order.
        TransactionSynchronizationManager.registerSynchronization(new LastCallback());
    }

    @Override
    public void afterCommit() {
        transaction.afterCommit();
    }

    @Override
    public void afterCompletion(int status) {
        transaction.close();
    }

    private final class LastCallback implements TransactionSynchronization {

        @Override
        public void beforeCompletion() {
            if (equals(TransactionSynchronizationManager.getSynchronizations().getLast()) && usesOnlyJdbc()) {
                transaction.beforeCommit();
            }
        }

        /** JPA flushes after the last callback, and an entity listener can then still abort the transaction. */
        private static boolean usesOnlyJdbc() {
            return TransactionSynchronizationManager.getResourceMap().values().stream()
                    .allMatch(it -> it instanceof ConnectionHolder || !(it instanceof ResourceHolder));
        }
    }
}
