package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.FailedMessages.Failure;
import dev.warren.internal.events.ReceivedEvent;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What the {@link Dispatcher} has decided for a delivery, and {@link Deliveries} performs. */
sealed interface Action {

    record IgnoreReplay(Delivery delivery) implements Action {}

    /** The service also gets it in a version that it consumes. */
    record SkipOtherVersion(Delivery delivery) implements Action {}

    record Fail(Delivery delivery, Outcome.Failed failure) implements Action {}

    /** It returns to its queue at once, for another instance. */
    record PassOn(Delivery delivery) implements Action {}

    record Postpone(Delivery delivery, Failure reason, Optional<ReturningMessage> returning) implements Action {}

    /** A copy replaces it, so that it does not reach the queue's delivery limit. */
    record Replace(Delivery delivery) implements Action {}

    /** {@link Dispatcher#route} decides the rest, once the copies of earlier deliveries are stored. */
    record Decoded(Delivery delivery, ReceivedEvent event) implements Action {}

    record Handle(Delivery delivery, ReceivedEvent event, Route route, boolean isSecondCopy) implements Action {}

    /** Copies go to other queues, and then the route takes the event, if there is one. */
    record Forward(
            Delivery delivery,
            ReceivedEvent event,
            List<Destination> destinations,
            @Nullable UUID inboxId,
            Optional<Route> route,
            boolean isSecondCopy)
            implements Action {}
}
