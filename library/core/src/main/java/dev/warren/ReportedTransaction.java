package dev.warren;

import dev.warren.internal.publish.TransactionEvents;

/**
 * A transaction whose owner reports its commit, so that its events go to the relay without polling the outbox. Use it
 * only on the thread that runs the transaction.
 */
public final class ReportedTransaction implements AutoCloseable {

    private final TransactionEvents events;

    ReportedTransaction(TransactionEvents events) {
        this.events = events;
    }

    /**
     * Reports that the commit is the next statement on the connection. Do not call it if application code may still run
     * before the commit. Never blocks.
     */
    public void beforeCommit() {
        events.beforeCommit();
    }

    /** Reports the commit, before the connection is released. Never blocks. */
    public void afterCommit() {
        events.afterCommit();
    }

    /** Stops collecting the connection's events. Call it however the transaction ends. */
    @Override
    public void close() {
        events.close();
    }
}
