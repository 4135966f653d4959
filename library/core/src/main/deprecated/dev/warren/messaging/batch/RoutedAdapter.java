package dev.warren.messaging.batch;

import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.consume.IncomingEvent;
import dev.warren.messaging.consume.Outcome;
import dev.warren.messaging.consume.Route;
import dev.warren.messaging.events.Heard;
import io.opentelemetry.api.trace.Span;

/** Passes a {@link Routed} delivery to the decider's route, and the outcome back. */
@Deprecated
final class RoutedAdapter {
    private RoutedAdapter() {}

    static void decide(Route route, Delivery delivery, Heard event, Span span, Routed routed) {
        route.execute(new IncomingEvent(route, delivery, event, routed.inboxId(), span, (incoming, outcome) -> {
            if (outcome instanceof Outcome.Failed failed) {
                routed.fail(failed.classified(), failed.cause());
            } else {
                routed.finish();
            }
        }));
    }
}
