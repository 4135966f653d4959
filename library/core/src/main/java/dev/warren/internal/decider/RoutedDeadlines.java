package dev.warren.internal.decider;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** States whose deadlines belong to several handlers. Each waits only for the messages of its own handler. */
public interface RoutedDeadlines<I> {

    /** @param overdue the handlers that have an expired deadline, whether or not it has to wait */
    record Found<I>(List<I> inputs, Set<String> overdue) {}

    /**
     * Like {@link dev.warren.messaging.States#due}, without the deadlines that would overtake a message.
     *
     * @param handledUntil returns, for a handler's name, the time before which all messages of its queues are finished
     */
    Found<I> due(Connection connection, Instant now, int limit, Function<String, Instant> handledUntil)
            throws SQLException;

    /** Returns the inputs that start or retry a call, and so need not wait for the end of a broker outage. */
    List<I> dueWithoutBroker(Connection connection, Instant now, int limit) throws SQLException;
}
