package dev.warren.micronaut;

import dev.warren.internal.publish.TransactionEvents;
import io.micronaut.transaction.TransactionStatus;
import io.micronaut.transaction.support.TransactionSynchronization;

/** Reports the end of a Micronaut transaction to Warren. */
record CommitReport(TransactionEvents transaction) implements TransactionSynchronization {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** Registers the callbacks. Where that is not possible, Warren polls the outbox. */
    static void register(ManagedTransactions transactions, TransactionEvents transaction) {
        if (isInCallback()) {
            transaction.close();
            return;
        }
        TransactionStatus<?> status = transactions.status().orElseThrow();
        status.registerSynchronization(new CommitReport(transaction));
        // JPA flushes after the last callback, and can then still roll back.
        if (!transactions.defersWrites()) {
            status.registerSynchronization(new LastCallback(transaction));
        }
    }

    /** Micronaut fails the transaction if a callback is added while it calls the others, and does not expose that phase. */
    private static boolean isInCallback() {
        return STACK.walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                .anyMatch(
                        type -> type != CommitReport.class && TransactionSynchronization.class.isAssignableFrom(type)));
    }

    /** The application's after-commit callbacks may be slow, fail, or wait for the event's effect. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
        transaction.afterCommit();
    }

    @Override
    public void afterCompletion(Status status) {
        transaction.close();
    }

    private record LastCallback(TransactionEvents transaction) implements TransactionSynchronization {

        @Override
        public int getOrder() {
            return LOWEST_PRECEDENCE;
        }

        @Override
        public void beforeCompletion() {
            transaction.beforeCommit();
        }
    }
}
