package dev.warren.messaging.batch;

import dev.warren.messaging.Participant;
import dev.warren.messaging.batch.Fold.Outcome;
import dev.warren.messaging.retry.FailedMessages;
import dev.warren.messaging.tracing.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Tells, after the commit, what became of each arrival: whoever waits for a command, the log, the meters and the trace. The span of an arrival
 * that is given up, because it comes again, is never ended and so never seen.
 */
final class Outcomes<I, S> {

    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    private static final AttributeKey<List<String>> SAID = AttributeKey.stringArrayKey("warren.said");

    private final Executor threads;
    final MessageMeters meters;

    Outcomes(MeterRegistry registry, Participant participant, Executor threads) {
        this.threads = threads;
        this.meters = new MessageMeters(registry, participant);
    }

    /** Tells of a whole batch; those who wait come first. */
    void tell(Fold<?, S, I, ?> fold, List<Arrival<I, S>> batch, Instant committed) {
        fold.outcomes.forEach(this::answer);
        if (!batch.isEmpty()) {
            meters.batchSize.record(batch.size());
            meters.duplicates.increment(batch.size() - fold.seenTo());
        }
        meters.replaysLeftAlone.increment(fold.replaysLeftAlone());
        for (var outcome : fold.outcomes) {
            end(outcome);
            time(outcome, committed);
        }
        for (var arrival : batch) {
            // Committed and not decided about: it had been handled before.
            if (arrival.span().isRecording()) {
                arrival.span().setAttribute("warren.outcome", "duplicate");
                arrival.span().end();
            }
        }
    }

    private void answer(Outcome<I, S> outcome) {
        if (outcome.failure() != null && outcome.arrival().routed() != null) {
            // Its consumer counts and logs it.
            return;
        }
        if (outcome.arrival() instanceof Arrival.Command<I, S> command) {
            if (outcome.failure() != null) {
                fail(command, outcome.failure());
            } else if (command.answered().compareAndSet(false, true)) {
                threads.execute(() -> command.answer().complete(outcome.state()));
            }
        } else if (outcome.arrival().delivered().isPresent()) {
            var copy = outcome.copy();
            (copy == null ? meters.handled : copy.parked() ? meters.parked : meters.retried).increment();
        }
        // Last: whatever becomes of a log line, whoever waits is answered.
        log(outcome);
    }

    /** On a thread of its own: whoever waits may do anything with the answer. The first answer is the one that counts. */
    void fail(Arrival.Command<I, S> command, Exception reason) {
        if (command.answered().compareAndSet(false, true)) {
            threads.execute(() -> command.answer().completeExceptionally(reason));
            Tracing.fail(command.span(), reason.getClass().getSimpleName());
        }
    }

    private void log(Outcome<I, S> outcome) {
        var arrival = outcome.arrival();
        if (!(outcome.failure() == null ? log.isInfoEnabled() : log.isWarnEnabled())) {
            return;
        }
        try {
            mention("trace_id", arrival.trace().getTraceId());
            mention("correlation_id", outcome.correlation());
            arrival.delivered().ifPresent(it -> {
                mention("event_id", it.properties().getMessageId());
                mention("event_type", it.properties().getType());
            });
            if (outcome.failure() == null) {
                log.info("{} handled, published {}", arrival.name(), outcome.saidTypes());
            } else {
                String again = "failed at attempt %s and will be retried";
                String fate = fate(outcome.copy(), again);
                log.warn("{} {}: {}", arrival.name(), fate, outcome.failure().getMessage());
            }
        } catch (RuntimeException e) {
            // A log that fails must not keep anybody from his answer.
            log.error("Could not log the outcome of a message or command", e);
        } finally {
            // Nothing else is mentioned on the thread that decides.
            MDC.clear();
        }
    }

    private static void mention(String key, @Nullable String value) {
        if (value != null) {
            MDC.put(key, value);
        }
    }

    /** @param again what to call it when it is tried again */
    private static String fate(FailedMessages.@Nullable Copy copy, String again) {
        if (copy == null) {
            return "refused";
        }
        if (copy.attempt() == 0) {
            return "postponed";
        }
        return copy.parked() ? "parked" : again.formatted(copy.attempt());
    }

    private static void end(Outcome<?, ?> outcome) {
        Span span = outcome.arrival().span();
        if (!span.isRecording()) {
            return;
        }
        String correlation = outcome.correlation();
        if (correlation != null) {
            span.setAttribute(Tracing.CONVERSATION, correlation);
        }
        if (outcome.failure() != null) {
            span.setAttribute("warren.outcome", fate(outcome.copy(), "retried"));
            Tracing.fail(span, outcome.failure().getClass().getSimpleName());
        } else {
            if (!outcome.said().isEmpty()) {
                span.setAttribute(SAID, outcome.saidTypes());
            }
            span.end();
        }
    }

    /** How long an event took from whoever said it; history is left out, it was said long ago on purpose. */
    void time(Outcome<?, ?> outcome, Instant committed) {
        if (outcome.failure() == null
                && outcome.arrival() instanceof Arrival.Event<?, ?> event
                && event.replay().isEmpty()) {
            meters.time(event.heard(), committed);
        }
    }
}
