package dev.warren.internal.decider;

import dev.warren.internal.consume.MessageMeters;
import dev.warren.internal.events.Tracing;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Reports after the commit what became of each input: to whoever waits for a command, to the log and to the trace. */
final class Outcomes<I, S> {

    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    private static final AttributeKey<List<String>> SAID = AttributeKey.stringArrayKey("warren.said");

    private final Executor threads;
    private final ReusedSequences sequences = new ReusedSequences();
    final MessageMeters meters;

    Outcomes(MessageMeters meters, Executor threads) {
        this.threads = threads;
        this.meters = meters;
    }

    /** Reports a whole batch; those who wait come first. */
    void report(Fold<?, S, I, ?> fold, int batchSize) {
        fold.outcomes.forEach(this::answer);
        if (batchSize > 0) {
            meters.batchSize.record(batchSize);
        }
        for (var outcome : fold.outcomes) {
            log(outcome);
            trace(outcome);
            if (outcome.failure() == null && outcome.arrival() instanceof BatchInput.Event<I, S> event) {
                sequences.handled(event.incoming(), fold.ignored.contains(event.inboxId()));
            }
        }
    }

    private void answer(Fold.Result<I, S> outcome) {
        if (outcome.arrival() instanceof BatchInput.Command<I, S> command) {
            if (outcome.failure() != null) {
                fail(command, outcome.failure());
            } else if (command.answered().compareAndSet(false, true)) {
                threads.execute(() -> command.answer().complete(outcome.state()));
            }
        }
    }

    /** On a thread of its own: whoever waits may do anything with the answer. The first answer is the one that counts. */
    void fail(BatchInput.Command<I, S> command, Exception reason) {
        if (command.answered().compareAndSet(false, true)) {
            threads.execute(() -> command.answer().completeExceptionally(reason));
            Tracing.fail(command.span(), reason.getClass().getSimpleName());
        }
    }

    private void log(Fold.Result<I, S> outcome) {
        var arrival = outcome.arrival();
        // The failure of an event is logged when it is settled.
        if (outcome.failure() == null
                ? !log.isInfoEnabled()
                : arrival.delivered().isPresent()) {
            return;
        }
        if (outcome.failure() instanceof PostponedException && arrival instanceof BatchInput.Due) {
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
                log.warn(
                        "{} refused: {}. {}",
                        arrival.name(),
                        outcome.failure().getMessage(),
                        consequenceOfFailure(arrival));
            }
        } catch (RuntimeException e) {
            // A log that fails must not keep anybody from his answer.
            log.error(
                    "Could not log the outcome of a message or command. The outcome itself is not affected. Check the"
                            + " logging configuration",
                    e);
        } finally {
            // Nothing else is mentioned on the thread that decides.
            MDC.clear();
        }
    }

    /** Describes, for the log, what becomes of an input that has failed and what the reader should do. */
    static String consequenceOfFailure(BatchInput<?, ?> arrival) {
        return switch (arrival) {
            case BatchInput.Event<?, ?> event -> "The message is retried or parked as a dead letter";
            case BatchInput.Command<?, ?> command -> "The caller receives this failure and decides whether to retry";
            case BatchInput.Result<?, ?> result ->
                "This result of an effect is dropped, so its state waits for its deadline, if it has one."
                        + " Fix the cause, and check that state";
            case BatchInput.Due<?, ?> due -> "This deadline is retried in a minute. If this repeats, fix the cause";
        };
    }

    private static void mention(String key, @Nullable String value) {
        if (value != null) {
            MDC.put(key, value);
        }
    }

    private static void trace(Fold.Result<?, ?> outcome) {
        Span span = outcome.arrival().span();
        if (!span.isRecording()) {
            return;
        }
        String correlation = outcome.correlation();
        if (correlation != null) {
            span.setAttribute(Tracing.CONVERSATION, correlation);
        }
        if (!outcome.said().isEmpty()) {
            span.setAttribute(SAID, outcome.saidTypes());
        }
        if (outcome.arrival().delivered().isPresent()) {
            // Its span ends when it is settled.
            return;
        }
        if (outcome.failure() != null) {
            span.setAttribute("warren.outcome", "refused");
            Tracing.fail(span, outcome.failure().getClass().getSimpleName());
        } else {
            span.end();
        }
    }
}
