package dev.warren.internal.decider;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.events.Replays;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** An input of the decider, and where it came from. */
sealed interface BatchInput<I, S> {

    I input();

    /** From its arrival to the commit that decides about it. */
    Span span();

    /** The step of its trace in which it is decided about. */
    default SpanContext trace() {
        return span().getSpanContext();
    }

    /** What log lines call it. */
    default String name() {
        return this instanceof Event<I, S> event
                ? event.received().type()
                : input().getClass().getSimpleName();
    }

    /** The delivery behind it, if it came from the broker. */
    default Optional<Delivery> delivered() {
        return this instanceof Event<I, S> event ? Optional.of(event.incoming().delivery()) : Optional.empty();
    }

    /** Returns the run that replays it from the journal, or empty if it is not a replay. */
    default Optional<String> replay() {
        return delivered().flatMap(delivery -> Replays.run(delivery.properties()));
    }

    /** @param isOrdered whether it waits for its predecessors */
    record Event<I, S>(IncomingEvent incoming, I input, boolean isOrdered) implements BatchInput<I, S> {

        Event(IncomingEvent incoming, I input) {
            this(incoming, input, false);
        }

        @Override
        public Span span() {
            return incoming.span();
        }

        ReceivedEvent received() {
            return incoming.event();
        }

        UUID inboxId() {
            return incoming.inboxId();
        }
    }

    /**
     * A command from the service's edge.
     *
     * @param answered whether its answer is decided and on its way, so that a later one cannot overtake it
     */
    record Command<I, S>(I input, CompletableFuture<S> answer, AtomicBoolean answered, Span span)
            implements BatchInput<I, S> {
        Command(I input, CompletableFuture<S> answer, Span span) {
            this(input, answer, new AtomicBoolean(), span);
        }
    }

    record Result<I, S>(I input, Span span) implements BatchInput<I, S> {}

    record Due<I, S>(I input, Span span) implements BatchInput<I, S> {}
}
