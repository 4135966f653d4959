package dev.warren.messaging;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Loads and stores the aggregates of a {@link Decider} in the application's tables.
 * {@link dev.warren.messaging.database.Table} provides the usual SQL.
 *
 * <p>Warren calls these methods from one thread and manages the transaction, so do not commit or close the connection.
 * Each call covers a batch of aggregates; use one statement per table instead of one per row.
 *
 * @since 0.1.0
 */
public interface States<K, S, I> {

    /**
     * Loads and locks the aggregates that the inputs apply to. Use {@code select … order by key for update}, so that
     * all instances lock rows in the same order.
     *
     * @return the states by key, without entries for aggregates that do not exist
     */
    Map<K, S> load(Connection transaction, Collection<I> inputs) throws SQLException;

    /**
     * Estimates the stored size, in bytes, of the states that the inputs would load or create. Implement it if a state
     * can be so large that a whole batch might not fit into the heap. Warren calls it before {@link #load} for batches
     * of more than 16 inputs, and decides about at most 16 at a time if the result exceeds 2 MB. Do not lock or change
     * rows. The default returns 0.
     */
    default long bytes(Connection transaction, Collection<I> inputs) throws SQLException {
        return 0;
    }

    /**
     * Stores the changed states. Insert new states without {@code on conflict}. If another instance inserted the same
     * key first, the unique violation rolls back the batch, and Warren calls the decider again with the stored state.
     */
    void save(Connection transaction, Collection<Change<S>> changes) throws SQLException;

    /**
     * Stores the events that were consumed and published, for a service that keeps a history of each aggregate. It is
     * called after {@link #save}, in the same transaction. An event can be published or delivered again, so skip
     * entries that are already stored. The default does nothing.
     *
     * @param occurrences the entries in the order in which they were handled; a consumed event precedes the events that
     *     it caused
     */
    default void record(Connection transaction, List<Occurrence<K>> occurrences) throws SQLException {}

    /**
     * Returns an input for each deadline that has expired at {@code now}, oldest first and at most {@code limit}. Do
     * not lock or change rows. Warren passes each input to the decider with the aggregate's current state, which may
     * have changed since this call. The default returns no deadlines.
     */
    default List<I> due(Connection connection, Instant now, int limit) throws SQLException {
        return List.of();
    }

    /**
     * Returns whether a state has a deadline before {@code time}. After a batch, Warren calls {@link #due} at every
     * {@code messaging.deadline-interval} for a while, unless this returns false for all changed states. The default
     * returns true.
     */
    default boolean hasDeadlineBefore(S state, Instant time) {
        return true;
    }

    /**
     * Returns the stored {@linkplain Change#step() trace context} for each expired deadline that has one. Warren uses
     * it to continue the trace in which the deadline was set, with its baggage. The default returns an empty map.
     */
    default Map<I, String> steps(Connection connection, Collection<I> due) throws SQLException {
        return Map.of();
    }

    /**
     * Extends deadlines after a period in which the service could not publish, such as a broker outage. Move each open
     * deadline that should not count that period, for example one that waits for another service. The default does
     * nothing.
     *
     * <p>It is also called after an operator's pause, which is refused if {@link #due} is implemented and this method
     * is not. Warren cannot see that through a {@link java.lang.reflect.Proxy}.
     *
     * <p>Unlike the periodic work, this updates every open deadline, so its cost grows with their number.
     *
     * @param by the length of the period
     */
    default void postpone(Connection transaction, Duration by) throws SQLException {}

    /**
     * Called with the saved changes after the commit, for example to update metrics. It is not called if the process
     * crashes after the commit. It must not block or throw. The default does nothing.
     */
    default void committed(Collection<Change<S>> changes) {}

    /**
     * Returns whether Warren may pipeline the statements of a batch, so that it takes two round trips: one that claims
     * the inbox and loads the states, and one that saves them, writes the outbox and commits. The default is false.
     *
     * <p>Return true if {@link #load} changes nothing and all methods reach the database only through the connection
     * that they are given. {@code load} then also receives the inputs of duplicate messages, which are skipped
     * afterwards. The statements of {@link dev.warren.messaging.database.Table#save} and
     * {@link dev.warren.messaging.database.Sql#defer} wait for the next round trip. Other JDBC calls work as usual.
     */
    default boolean isPipelined() {
        return false;
    }

    /**
     * The state of an aggregate before and after a batch of inputs.
     *
     * @param before the previous state, or null if the aggregate is new
     * @param after the new state
     * @param step the trace context of the last change, or null: its {@code traceparent}, followed by any baggage and
     *     {@code tracestate}, up to 9,000 characters
     */
    record Change<S>(@Nullable S before, S after, @Nullable String step) {

        /** Creates a change without a trace context. */
        public Change(@Nullable S before, S after) {
            this(before, after, null);
        }
    }
}
