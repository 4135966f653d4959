package dev.warren.internal.decider;

import com.rabbitmq.client.Channel;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Traces;
import dev.warren.internal.publish.OutboxSweep;
import dev.warren.internal.publish.Outgoing;
import dev.warren.messaging.Commands;
import dev.warren.messaging.UnavailableException;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Context;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What has arrived and waits for its batch. Deliveries are bounded by the consumer's prefetch, commands here. Thread-safe.
 *
 * <p>A command is either taken or refused, whenever the service stops or loses its database: none is left without an answer.
 */
final class InputQueue<I, S> implements Commands<I, S> {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    /** Beyond this a client is better served by "try again" than by waiting. */
    private static final int MOST_WAITING = 10_000;

    /** Those who do not await their answers meet the outbox's capacity instead. */
    private static final int LONGEST_WAIT_MILLIS = 1_000;

    private final LinkedBlockingQueue<BatchInput<I, S>> waiting = new LinkedBlockingQueue<>();

    /** Deliveries that are not wanted yet, older than those in {@link #waiting}. Only on the writing thread. */
    private final ArrayDeque<BatchInput<I, S>> heldBack = new ArrayDeque<>();

    private final Outgoing outgoing;
    private final OutboxSweep outbox;
    private final Outcomes<I, S> outcomes;
    private final Machine machine;
    private final int usual;
    private volatile boolean stopping;
    private volatile @Nullable String closed = "database migrations have not finished yet";
    private volatile @Nullable String diagnosis;

    /** @param usual the number of unsent messages that delays no command, because a batch's events also wait briefly */
    InputQueue(Outgoing outgoing, OutboxSweep outbox, Outcomes<I, S> outcomes, Machine machine, int usual) {
        this.outgoing = outgoing;
        this.outbox = outbox;
        this.outcomes = outcomes;
        this.machine = machine;
        this.usual = usual;
    }

    /**
     * {@inheritDoc} While the service publishes more than the broker takes, a command is queued a millisecond later for
     * each excess message. Clients that await an answer then submit fewer, and the backlog is soon cleared.
     */
    @Override
    public CompletableFuture<S> submit(I command) {
        Objects.requireNonNull(command, "command");
        int millis = Math.min(outgoing.unpublished() - usual, LONGEST_WAIT_MILLIS);
        return millis <= 0
                ? take(command)
                : CompletableFuture.supplyAsync(
                                Context.current().wrapSupplier(() -> take(command)),
                                machine.after(Duration.ofMillis(millis)))
                        .thenCompose(answer -> answer);
    }

    private CompletableFuture<S> take(I input) {
        var answer = new CompletableFuture<S>();
        var span = machine.tracing().deciding(input, Traces.current());
        var command = new BatchInput.Command<>(input, answer, span);
        if (outbox.isFull()) {
            var reason = "the outbox is full: it has reached its limit of %s"
                    + " unpublished messages (messaging.outbox.capacity)";
            refuse(command, reason.formatted(outbox.capacity()), null);
        } else if (stopping) {
            refuse(command, "the service is stopping", null);
        } else if (closed != null) {
            refuse(command, null);
        } else if (waiting.size() >= MOST_WAITING) {
            refuse(command, "the service is overloaded: " + waiting.size() + " inputs are already queued", null);
        } else {
            waiting.add(command);
            // Closed in between, perhaps after the last look into the queue.
            if (closed != null && waiting.remove(command)) {
                refuse(command, null);
            }
        }
        return answer;
    }

    void refuse(BatchInput.Command<I, S> command, @Nullable Throwable cause) {
        String reason = closed;
        refuse(command, reason == null ? "the service aborted the processing of the command" : reason, cause);
    }

    void refuse(BatchInput.Command<I, S> command, String reason, @Nullable Throwable cause) {
        outcomes.fail(command, new UnavailableException(reason, RETRY_AFTER, cause));
    }

    @Nullable
    String problem() {
        String reason = closed;
        String details = diagnosis;
        return reason == null || details == null ? reason : details;
    }

    void open() {
        closed = null;
        diagnosis = null;
    }

    /** Closes for an outage. The diagnosis may name tables and hosts, so it is for health and not for callers. */
    void closeForOutage(String diagnosis, Throwable cause) {
        this.diagnosis = diagnosis;
        close("the database is unavailable", cause);
    }

    /** Refuses the commands that wait and those that will come. */
    void close(String reason, @Nullable Throwable cause) {
        closed = reason;
        for (var item : List.copyOf(waiting)) {
            if (item instanceof BatchInput.Command<I, S> command && waiting.remove(command)) {
                refuse(command, cause);
            }
        }
    }

    /** Refuses the commands that will come, for good; those that wait are still taken. */
    void stop() {
        stopping = true;
    }

    void add(BatchInput<I, S> item) {
        waiting.add(item);
    }

    /** Runs an action on the writing thread when the inputs that wait now are taken. Never blocks. */
    @SuppressWarnings("unchecked") // it never reaches the decider
    void addAction(Runnable action) {
        waiting.add(new BatchInput.Result<>((I) new Action(action), Span.getInvalid()));
    }

    private record Action(Runnable action) {}

    private static boolean runIfAction(BatchInput<?, ?> item) {
        if (item.input() instanceof Action(var action)) {
            action.run();
            return true;
        }
        return false;
    }

    /** Forgets deliveries whose channel is gone: they come again. Without it an outage would collect every redelivery. */
    void forgetStale() {
        waiting.removeIf(InputQueue::isStale);
        heldBack.removeIf(InputQueue::isStale);
    }

    static boolean isStale(BatchInput<?, ?> item) {
        return item.delivered().filter(delivery -> !delivery.channel().isOpen()).isPresent();
    }

    /** Whether nothing waits but deliveries that are held back. */
    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Whatever has arrived, up to a limit; waits a little for the first. Only on the writing thread.
     *
     * @param deliveries whether deliveries are wanted: if not they are held back, unacknowledged and in their order
     */
    List<BatchInput<I, S>> take(int limit, Duration wait, boolean deliveries) throws InterruptedException {
        var batch = new ArrayList<BatchInput<I, S>>();
        while (deliveries && !heldBack.isEmpty() && batch.size() < limit) {
            batch.add(heldBack.poll());
        }
        if (batch.isEmpty()) {
            var first = waiting.poll(wait.toMillis(), TimeUnit.MILLISECONDS);
            if (first == null) {
                return batch;
            }
            batch.add(first);
        }
        waiting.drainTo(batch, limit - batch.size());
        batch.removeIf(InputQueue::runIfAction);
        if (!deliveries) {
            holdBack(batch);
        }
        return batch;
    }

    private void holdBack(List<BatchInput<I, S>> batch) {
        // Those of a channel that is gone come again: kept, each reconnection would add to them.
        if (!heldBack.isEmpty() && isStale(heldBack.peek())) {
            heldBack.removeIf(InputQueue::isStale);
        }
        batch.removeIf(item -> item.delivered().isPresent() && heldBack.add(item));
    }

    /** Closes the channels of a batch that is not finished: the broker delivers it again. */
    void giveBack(List<BatchInput<I, S>> batch) {
        for (var item : batch) {
            item.delivered().map(Delivery::channel).filter(Channel::isOpen).ifPresent(ReconnectingConnection::abort);
            if (item instanceof BatchInput.Command<I, S> command) {
                refuse(command, null);
            }
        }
    }
}
