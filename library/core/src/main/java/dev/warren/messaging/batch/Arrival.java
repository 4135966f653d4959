package dev.warren.messaging.batch;

import dev.warren.messaging.Decider;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.Replays;
import dev.warren.messaging.retry.FailedMessages.Failure;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Something to decide about, and whom to tell. */
sealed interface Arrival<I, S> {

    /** From its arrival to the commit that decides about it. */
    Span span();

    /** The step of its trace in which it is decided about. */
    default SpanContext trace() {
        return span().getSpanContext();
    }

    /** What log lines call it. */
    default String name() {
        return switch (this) {
            case Event<I, S> event -> event.heard().type();
            case Input<I, S> own -> own.input().getClass().getSimpleName();
            case Delivered<I, S> other ->
                "message " + other.delivery().properties().getType();
        };
    }

    /** What is to be decided, if anything is. */
    default Optional<I> about() {
        return this instanceof Input<I, S> it ? Optional.of(it.input()) : Optional.empty();
    }

    /** The delivery behind it, if it came from the broker. */
    default Optional<Delivery> delivered() {
        return this instanceof Delivered<I, S> it ? Optional.of(it.delivery()) : Optional.empty();
    }

    /** The run that tells it again from the journal, if it is a delivery that is not told for the first time. */
    default Optional<String> replay() {
        return delivered().flatMap(delivery -> Replays.run(delivery.properties()));
    }

    /** Who acknowledges or retries it, if the batch loop does not. */
    default @Nullable Routed routed() {
        return null;
    }

    static <I, S> Arrival<I, S> of(
            Delivery delivery, EventMessages<?> messages, Decider<?, S, I, ?> decider, Span span) {
        return of(delivery, () -> messages.read(delivery.properties(), delivery.body()), decider, span, null);
    }

    static <I, S> Arrival<I, S> of(
            Delivery delivery, Supplier<Heard> read, Decider<?, S, I, ?> decider, Span span, @Nullable Routed routed) {
        try {
            Heard heard = read.get();
            Object event = routed == null ? heard.event() : new Routed.Event(routed.handler(), heard.event());
            I input = Objects.requireNonNull(decider.toInput(event, heard.sequence()), "Decider.toInput returned null");
            return new Event<>(delivery, heard, input, span, routed);
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
            // Thrown on, it would close the channel, and the message would come again for ever.
            return new Unhandled<>(delivery, Failure.of(e), span, routed);
        }
    }

    sealed interface Input<I, S> extends Arrival<I, S> {
        I input();
    }

    /** It came from the broker, which awaits an acknowledgement. */
    sealed interface Delivered<I, S> extends Arrival<I, S> {
        Delivery delivery();
    }

    record Event<I, S>(
            Delivery delivery,
            Heard heard,
            I input,
            Span span,
            @Nullable Routed routed) implements Input<I, S>, Delivered<I, S> {

        public Event(Delivery delivery, Heard heard, I input, Span span) {
            this(delivery, heard, input, span, null);
        }

        UUID inboxId() {
            return routed == null ? heard.id() : routed.inboxId();
        }

        Unhandled<I, S> failed(Failure failure) {
            return new Unhandled<>(delivery, failure, span, routed);
        }
    }

    /** A delivery that cannot be handled whatever the state of any aggregate: it climbs the retry ladder or is parked. */
    record Unhandled<I, S>(
            Delivery delivery,
            Failure failure,
            Span span,
            @Nullable Routed routed) implements Delivered<I, S> {

        public Unhandled(Delivery delivery, Failure failure, Span span) {
            this(delivery, failure, span, null);
        }
    }

    /**
     * A delivery about which nothing is decided; it is acknowledged in its place among the others.
     *
     * @param acknowledged called once it and all before it on its channel are finished and acknowledged; must not throw
     */
    record Skipped<I, S>(Delivery delivery, Runnable acknowledged) implements Delivered<I, S> {
        @Override
        public Span span() {
            return Span.getInvalid();
        }
    }

    /**
     * A command from the service's edge.
     *
     * @param answered whether its answer is decided and on its way, so that a later one cannot overtake it
     */
    record Command<I, S>(I input, CompletableFuture<S> answer, AtomicBoolean answered, Span span)
            implements Input<I, S> {

        Command(I input, CompletableFuture<S> answer, Span span) {
            this(input, answer, new AtomicBoolean(), span);
        }
    }

    record Result<I, S>(I input, Span span) implements Input<I, S> {}

    record Due<I, S>(I input, Span span) implements Input<I, S> {}
}
