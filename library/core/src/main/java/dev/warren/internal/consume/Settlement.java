package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.FailedMessages.Copy;
import dev.warren.internal.consume.FailedMessages.Failure;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.events.Correlation;
import dev.warren.internal.events.Tracing;
import io.micrometer.core.instrument.Counter;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Ends each delivery. It commits the retry, the dead letter or the forwarded copies that a delivery needs, and then
 * acknowledges and counts it. No method blocks. Thread-safe.
 */
public final class Settlement {
    private static final Logger log = LoggerFactory.getLogger(Deliveries.class);
    private static final String OUTCOME = "warren.outcome";

    /** A job that ends a delivery. */
    interface Job {
        void run() throws AbandonedException;
    }

    /**
     * A delivery that was not handled.
     *
     * @param queue to which a retry returns
     */
    record Source(Recipient recipient, String queue, Delivery delivery, Span span) {}

    private final ServiceContext context;
    private final Background background;
    private final Acknowledgements acknowledgements;
    private final MessageCopies copies;
    private final MessageMeters meters;
    private volatile Outcome.@Nullable Failed lastFailure;

    Settlement(
            ServiceContext context,
            Background background,
            Acknowledgements acknowledgements,
            MessageCopies copies,
            MessageMeters meters) {
        this.context = context;
        this.background = background;
        this.acknowledgements = acknowledgements;
        this.copies = copies;
        this.meters = meters;
    }

    void settle(IncomingEvent event, Outcome outcome) {
        Route route = event.route();
        var source = new Source(route.recipient(), route.queue(), event.delivery(), event.span());
        switch (outcome) {
            case Outcome.Done done -> finish(event, done);
            // The service's queue is still consumed for other handlers, so the message would come straight back.
            case Outcome.Paused paused
            when route.queue().equals(context.service().queue()) ->
                postpone(source, Failure.postponed("its handler is paused"), route.returning(event));
            case Outcome.Paused paused -> acknowledgements.requeue(event.delivery());
            case Outcome.Postponed it -> postpone(source, Failure.postponed(it.reason()), route.returning(event));
            case Outcome.Failed failed ->
                submit(event.delivery(), () -> {
                    if (failed.mayHaveCommitted() && copies.isInInbox(event)) {
                        log.warn(
                                "Message {} was committed, although its transaction reported a failure: {}. It counts"
                                        + " as handled, so no action is needed",
                                describe(event.delivery()),
                                failed.reason());
                        finish(event, Outcome.Done.HANDLED);
                    } else {
                        store(source, failed.classified(), failed, route.returning(event));
                    }
                    // Only now, or another suspect could crash the process while this one has no counter.
                    if (failed.equals(Outcome.CRASH_SUSPECT)) {
                        copies.clearCrashCounter(event);
                    }
                });
        }
    }

    Optional<Outcome.Failed> lastFailure() {
        return Optional.ofNullable(lastFailure);
    }

    private void finish(IncomingEvent event, Outcome.Done outcome) {
        if (event.route().acknowledgesLazily()) {
            acknowledgements.finishLazily(event.delivery());
        } else {
            acknowledgements.finish(event.delivery());
        }
        switch (outcome) {
            case HANDLED -> {
                meters.handled.increment();
                if (!event.isReplay()) {
                    meters.time(event.event(), context.machine().now());
                }
            }
            case DUPLICATE, SECOND_COPY -> {
                meters.duplicates.increment();
                event.span().setAttribute(OUTCOME, "duplicate");
            }
            case REPLAY_IGNORED -> meters.replaysLeftAlone.increment();
            case ERASED -> event.span().setAttribute(OUTCOME, "erased");
            case HELD -> {}
        }
        event.span().end();
    }

    /** Acknowledges a delivery for which the service has no use. */
    void skip(Delivery delivery, Counter skipped) {
        skipped.increment();
        acknowledgements.finish(delivery);
    }

    /** Ends a delivery that has not reached a route. */
    void fail(Source source, Outcome.Failed failed) {
        submit(source.delivery(), () -> store(source, failed.classified(), failed, Optional.empty()));
    }

    void postpone(Source source, Failure postponement, Optional<ReturningMessage> returning) {
        submit(source.delivery(), () -> store(source, postponement, null, returning));
    }

    /** Offers a delivery of the service's queue to the next consumer without a delay. */
    void passOn(Source source) {
        submit(source.delivery(), () -> {
            copies.passOn(source.delivery(), source.recipient(), Duration.ZERO);
            acknowledgements.finish(source.delivery());
            source.span().setAttribute(OUTCOME, "postponed").end();
        });
    }

    /** Copies a delivery to the queues of other routes, and then passes it on here or acknowledges it. */
    void forward(Delivery delivery, List<Destination> others, @Nullable UUID inboxId, Optional<IncomingEvent> local) {
        submit(delivery, () -> {
            copies.forward(delivery, others, inboxId);
            local.ifPresentOrElse(event -> event.route().execute(event), () -> acknowledgements.finish(delivery));
        });
    }

    private void store(
            Source source, Failure failure, Outcome.@Nullable Failed failed, Optional<ReturningMessage> returning)
            throws AbandonedException {
        String stackTrace = failed == null ? null : failed.stackTrace();
        Copy copy = copies.store(source, failure, stackTrace, returning);
        acknowledgements.finish(source.delivery());
        if (failure.postponed()) {
            log.debug("Message {} is postponed: {}", describe(source.delivery()), failure.reason());
        } else {
            lastFailure = failed;
            (copy.parked() ? meters.parked : meters.retried).increment();
            logFailure(source, copy, stackTrace == null ? failure.reason() : stackTrace);
        }
        Span span = source.span();
        span.setAttribute(OUTCOME, failure.postponed() ? "postponed" : copy.parked() ? "parked" : "retried");
        Throwable cause = failed == null ? null : failed.cause();
        Tracing.fail(span, cause == null ? "not handled" : cause.getClass().getSimpleName());
    }

    private static void logFailure(Source source, Copy copy, @Nullable String details) {
        var properties = source.delivery().properties();
        try {
            MDC.put("trace_id", source.span().getSpanContext().getTraceId());
            Optional.ofNullable(Correlation.shown(properties)).ifPresent(it -> MDC.put("correlation_id", it));
            Optional.ofNullable(properties.getMessageId()).ifPresent(it -> MDC.put("event_id", it));
            Optional.ofNullable(properties.getType()).ifPresent(it -> MDC.put("event_type", it));
            log.warn(
                    "Message {} failed in {} at attempt {} and {} (trace {}): {}",
                    describe(source.delivery()),
                    source.recipient().label(),
                    copy.attempt(),
                    copy.parked()
                            ? "is not retried until you fix the cause and redrive it. It is parked as a dead letter"
                            : "will be retried",
                    // A framework's log pattern may show only the context keys of its own tracing.
                    source.span().getSpanContext().getTraceId(),
                    details);
        } finally {
            MDC.clear();
        }
    }

    private static String describe(Delivery delivery) {
        var properties = delivery.properties();
        return Objects.requireNonNullElseGet(
                        properties.getType(),
                        () -> "with the routing key " + delivery.envelope().getRoutingKey())
                + " " + Objects.requireNonNullElse(properties.getMessageId(), "and no id");
    }

    private void submit(Delivery delivery, Job job) {
        background.execute(() -> {
            if (delivery.channel().isOpen()) {
                run(delivery, job);
            }
        });
    }

    static void run(Delivery delivery, Job job) {
        try {
            job.run();
        } catch (AbandonedException e) {
            log.debug("Stopped processing message {}; the broker will redeliver it", describe(delivery));
        } catch (RuntimeException | VirtualMachineError | LinkageError | AssertionError e) {
            ReconnectingConnection.abort(delivery.channel());
            log.error(
                    "The outcome of message {} could not be stored; it will be redelivered. If this repeats, fix"
                            + " the cause",
                    describe(delivery),
                    e);
        }
    }
}
