package dev.warren.internal.handlers;

import dev.warren.internal.consume.MessageMeters;
import dev.warren.internal.consume.Outcome;
import dev.warren.internal.events.Message;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports what became of tasks: to the relay, the meters and the log, and as their {@link Outcome}. Thread-safe. */
record Results(HandlerEnvironment environment, MessageMeters meters, HandlerMonitor monitor) {
    private static final Logger log = LoggerFactory.getLogger(Handlers.class);

    /** Hands over what a committed transaction has put into the outbox. */
    void committed(int tasks, List<Message> published, List<Message> released) {
        meters.batchSize.record(tasks);
        environment.relay().accept(released);
        environment.relayIfCommitted().accept(published);
    }

    void finish(Task task, Outcome.Done outcome) {
        task.incoming().settle(outcome);
        if (outcome == Outcome.Done.HANDLED) {
            log.info(
                    "{} handled by {}",
                    task.event().type(),
                    task.handler().recipient(environment.service()).label());
        }
    }

    void fail(Task task, Throwable thrown, boolean mayHaveCommitted) {
        // A circuit breaker decides later whether the failure counts.
        if (task.handler().limits().isEmpty()) {
            monitor.countFailure(task);
        }
        task.incoming()
                .settle(Outcome.Failed.inTransaction(thrown, task.handler().retries(), mayHaveCommitted));
    }
}
