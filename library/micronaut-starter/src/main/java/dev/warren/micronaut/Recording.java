package dev.warren.micronaut;

import dev.warren.internal.starter.TransactionalTable;
import io.micronaut.transaction.TransactionStatus;
import io.micronaut.transaction.support.TransactionSynchronization;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes recorded events follow Micronaut's transactions.
 *
 * @param current returns the caller's transaction
 */
record Recording(Supplier<Optional<TransactionStatus<?>>> current)
        implements TransactionalTable.Framework<Recording.Change> {

    static final class Change implements TransactionSynchronization {
        private final Runnable rolledBack;

        /** The connection or session of the open transaction that made the change, or null once it is committed. */
        private volatile @Nullable Object owner;

        private Change(Runnable rolledBack) {
            this.rolledBack = rolledBack;
        }

        /** The application's after-commit listeners must see the outcome. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            owner = null;
        }

        @Override
        public void afterCompletion(Status status) {
            if (status != Status.COMMITTED) {
                rolledBack.run();
            }
        }
    }

    @Override
    public Change join(Runnable rolledBack) {
        var change = new Change(rolledBack);
        current.get().ifPresent(transaction -> {
            change.owner = transaction.getConnection();
            transaction.registerSynchronization(change);
        });
        return change;
    }

    @SuppressWarnings("ReferenceEquality") // a pool's proxies need not implement equals
    @Override
    public Predicate<Change> visibleToCaller() {
        // A service that fails inside a transactional test only marks the test's transaction for rollback.
        Object own = current.get()
                .filter(transaction -> !transaction.isRollbackOnly())
                .map(TransactionStatus::getConnection)
                .orElse(null);
        return change -> {
            Object owner = change.owner;
            return owner == null || owner == own;
        };
    }
}
