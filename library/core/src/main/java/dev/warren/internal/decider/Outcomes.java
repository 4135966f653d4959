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

/** Reports after the commit what became of each input: to a command's caller, to the log and to the trace. */
final class Outcomes<I, S> {

    private static final Logger log = LoggerFactory.getLogger(BatchLoop.class);

    private static final AttributeKey<List<String>> PUBLISHED = AttributeKey.stringArrayKey("warren.said");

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
            if (outcome.failure() == null && outcome.item() instanceof BatchInput.Event<I, S> event) {
                sequences.handled(event.incoming(), fold.ignored.contains(event.inboxId()));
            }
        }
    }

    private void answer(Fold.Result<I, S> outcome) {
        if (outcome.item() instanceof BatchInput.Command<I, S> command) {
            if (outcome.failure() != null) {
                fail(command, outcome.failure());
            } else if (command.answered().compareAndSet(false, true)) {
                threads.execute(() -> command.answer().complete(outcome.state()));
            }
        }
    }

    /** Runs on a separate thread, because the caller may do anything with the answer. Only the first answer counts. */
    void fail(BatchInput.Command<I, S> command, Exception reason) {
        if (command.answered().compareAndSet(false, true)) {
            threads.execute(() -> command.answer().completeExceptionally(reason));
            Tracing.fail(command.span(), reason.getClass().getSimpleName());
        }
    }

    private void log(Fold.Result<I, S> outcome) {
        var item = outcome.item();
        // The failure of an event is logged when it is settled.
        if (outcome.failure() == null ? !log.isInfoEnabled() : item.delivered().isPresent()) {
            return;
        }
        if (outcome.failure() instanceof PostponedException && item instanceof BatchInput.Due) {
            return;
        }
        try {
            addToLogContext("trace_id", item.trace().getTraceId());
            addToLogContext("correlation_id", outcome.correlation());
            item.delivered().ifPresent(it -> {
                addToLogContext("event_id", it.properties().getMessageId());
                addToLogContext("event_type", it.properties().getType());
            });
            if (outcome.failure() == null) {
                log.info("{} handled, published {}", item.name(), outcome.publishedTypes());
            } else {
                log.warn("{} refused: {}. {}", item.name(), outcome.failure().getMessage(), consequenceOfFailure(item));
            }
        } catch (RuntimeException e) {
            // A logging failure must not keep a caller from its answer.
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
    static String consequenceOfFailure(BatchInput<?, ?> item) {
        return switch (item) {
            case BatchInput.Event<?, ?> event -> "The message is retried or parked as a dead letter";
            case BatchInput.Command<?, ?> command -> "The caller receives this failure and decides whether to retry";
            case BatchInput.Result<?, ?> result ->
                "This result of an effect is dropped, so its state waits for its deadline, if it has one."
                        + " Fix the cause, and check that state";
            case BatchInput.Due<?, ?> due -> "This deadline is retried in a minute. If this repeats, fix the cause";
        };
    }

    private static void addToLogContext(String key, @Nullable String value) {
        if (value != null) {
            MDC.put(key, value);
        }
    }

    private static void trace(Fold.Result<?, ?> outcome) {
        Span span = outcome.item().span();
        if (!span.isRecording()) {
            return;
        }
        String correlation = outcome.correlation();
        if (correlation != null) {
            span.setAttribute(Tracing.CONVERSATION, correlation);
        }
        if (!outcome.published().isEmpty()) {
            span.setAttribute(PUBLISHED, outcome.publishedTypes());
        }
        if (outcome.item().delivered().isPresent()) {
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
