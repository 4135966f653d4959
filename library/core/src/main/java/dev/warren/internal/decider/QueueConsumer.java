package dev.warren.internal.decider;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.journal.CatchUp;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The handlers of a service, as its runtime sees them. */
public interface QueueConsumer {

    /** Returns why this release cannot continue what earlier ones have stored. Called when the tables exist. */
    List<String> checkStoredState() throws SQLException;

    /** Called once, when the tables exist and the service has caught up with the journal. */
    void start();

    /** Takes a delivery from the service's queue; never blocks. */
    void receive(Delivery delivery);

    /** Takes the journal's entries while the service catches up. */
    CatchUp.Handler journal();

    /** Why one of its additional queues is not consumed, or null. */
    @Nullable
    String consumerProblem();

    /** Returns whether a queue is expected to stand still, because its handler is paused or may run for long. */
    default boolean mayWait(String queue) {
        return false;
    }
}
