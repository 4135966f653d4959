package dev.warren.internal.consume;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/** Moves the messages in the retry queues of earlier releases to the outbox, for as long as those queues exist. */
public final class RetryQueueMigration implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final ServiceContext context;
    private final MessageCopies copies;
    private final ReconnectingConnection link;
    private final ProblemLog problems = new ProblemLog(LoggerFactory.getLogger(RetryQueueMigration.class));
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Thread thread = Waits.thread("retry-queues", this::run);
    private BooleanSupplier mayConsume = () -> false;

    RetryQueueMigration(ServiceContext context, MessageCopies copies, ReconnectingConnection link) {
        this.context = context;
        this.copies = copies;
        this.link = link;
    }

    /** Starts in the background. The tables must exist. */
    public void start(BooleanSupplier isAllowed) {
        mayConsume = isAllowed;
        thread.start();
    }

    private void run() throws InterruptedException {
        var delays = new ArrayList<>(Participant.RETRY_QUEUE_DELAYS);
        do {
            link.current()
                    .filter(connection -> mayConsume.getAsBoolean())
                    .ifPresent(connection -> delays.removeIf(delay -> !drain(connection, delay)));
        } while (!delays.isEmpty() && !Waits.happens(closed, INTERVAL));
    }

    /** Returns false if the service has no such queue. The broker logs each refusal, so it is not asked again. */
    private boolean drain(Connection connection, Duration delay) {
        String queue = context.service().retryQueue(delay);
        try {
            Channel channel = ReconnectingConnection.channel(connection);
            try {
                for (long left = channel.messageCount(queue); left > 0 && !closed.isDone(); left--) {
                    GetResponse taken = channel.basicGet(queue, false);
                    if (taken == null) {
                        break;
                    }
                    var delivery = new Delivery(channel, taken.getEnvelope(), taken.getProps(), taken.getBody());
                    copies.passOn(delivery, Recipient.of(context.service(), taken.getProps()), rest(delivery, delay));
                    delivery.acknowledge();
                }
            } finally {
                ReconnectingConnection.abort(channel);
            }
            problems.ended(queue, "The retry queue %s can be read again".formatted(queue));
        } catch (IOException | AbandonedException | RuntimeException e) {
            // A queue whose node is down is not found either, but with another text.
            if (BrokerFailures.isMissingRight(e) || BrokerFailures.describe(e).contains("no queue")) {
                return false;
            }
            if (connection.isOpen() && !closed.isDone()) {
                problems.occurred(
                        queue,
                        "The messages in %s cannot be moved to the outbox, which is retried: %s"
                                .formatted(queue, BrokerFailures.describe(e)));
            }
        }
        return true;
    }

    /** A postponed message does not state since when it waits, so it gets the whole delay. */
    private Duration rest(Delivery delivery, Duration delay) {
        String failedAt = Headers.text(delivery.properties(), FailedMessages.LAST_FAILED_AT);
        if (failedAt == null || FailedMessages.postponements(Headers.of(delivery.properties())) > 0) {
            return delay;
        }
        long waited = Instant.parse(failedAt).until(context.machine().now(), ChronoUnit.MILLIS);
        return delay.minusMillis(Math.clamp(waited, 0, delay.toMillis()));
    }

    @Override
    public void close() throws InterruptedException {
        closed.complete(null);
        if (thread.isAlive()) {
            thread.join(Duration.ofSeconds(1));
        }
    }
}
