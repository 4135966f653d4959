package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import java.sql.Connection;
import java.util.Optional;
import java.util.concurrent.Executor;

/** A handler, a saga or the decider, as the receiver of events. It only executes them and reports an {@link Outcome}. */
public interface Route {

    Recipient recipient();

    /** The queue from which it consumes, and to which its retries return. */
    String queue();

    /** Takes an event, and later calls {@link IncomingEvent#settle} once, unless the channel closes. Never blocks. */
    void execute(IncomingEvent event);

    /** Whether an acknowledgement may wait for those of later events. */
    default boolean acknowledgesLazily() {
        return false;
    }

    /** Returns what to store if an event is to return later, or empty if no deadline waits for it. */
    default Optional<ReturningMessage> returning(IncomingEvent event) {
        return Optional.empty();
    }

    /** Like the other method, for a message in this route's queue that only another release can read. */
    default Optional<ReturningMessage> returning(Delivery unknown) {
        return Optional.empty();
    }

    /** Whether a rollback undoes all that it does. */
    default boolean isTransactional() {
        return true;
    }

    /** Runs dry runs on the threads that execute its events. Routes that share those threads return the same object. */
    Executor dryRunThreads();

    /**
     * Executes an event in a transaction that will be rolled back.
     *
     * @return the reason for a failure after which the transaction is still usable
     * @throws Throwable any other failure
     */
    Optional<String> dryRun(IncomingEvent event, Connection transaction) throws Throwable;
}
