package dev.warren.spring;

import dev.warren.internal.starter.TransactionalTable;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Makes recorded events follow Spring's transactions. */
final class Recording implements TransactionalTable.Framework<TransactionOutcome> {

    @Override
    public TransactionOutcome join(Runnable rolledBack) {
        var outcome = new TransactionOutcome(rolledBack);
        outcome.follow();
        return outcome;
    }

    @Override
    public Predicate<TransactionOutcome> visibleToCaller() {
        Set<TransactionSynchronization> own = stepsThatCanStillCommit();
        return outcome -> outcome.isCommitted() || own.contains(outcome);
    }

    /** A service that fails inside a {@code @Transactional} test only marks the test's transaction for rollback. */
    private static Set<TransactionSynchronization> stepsThatCanStillCommit() {
        boolean isRollbackOnly = TransactionSynchronizationManager.getResourceMap().values().stream()
                .anyMatch(it -> it instanceof ResourceHolderSupport holder && holder.isRollbackOnly());
        return TransactionSynchronizationManager.isSynchronizationActive() && !isRollbackOnly
                ? new HashSet<>(TransactionSynchronizationManager.getSynchronizations())
                : Set.of();
    }
}
