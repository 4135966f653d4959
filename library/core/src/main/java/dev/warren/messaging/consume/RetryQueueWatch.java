package dev.warren.messaging.consume;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.messaging.Participant;
import dev.warren.messaging.broker.BrokerTrouble;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.broker.Waits;
import dev.warren.messaging.consume.Outages.AbandonedException;
import dev.warren.messaging.health.Unfinished;
import dev.warren.messaging.log.ProblemLog;
import dev.warren.messaging.retry.FailedMessages;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves messages that do not leave a retry queue on time to the outbox. A retry queue without arguments depends on its
 * policy, and RabbitMQ applies only the policy with the highest priority. Thread-safe.
 *
 * <p>A message that is taken from a queue is never returned to it, because that would count against a delivery limit.
 */
@ApiStatus.Internal
public final class RetryQueueWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RetryQueueWatch.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration TICK_WHILE_EMPTY = Duration.ofSeconds(5);
    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final String POSTPONED = "warren-postponed";

    /**
     * A period in which a queue had messages at each check. Checks are counted, because time also passes while the
     * broker is frozen.
     */
    private record Occupied(Instant since, int checks, long messages, boolean hasShrunk) {
        Occupied next(long found) {
            return new Occupied(since, checks + 1, found, hasShrunk || found < messages);
        }
    }

    private final ServiceContext context;
    private final MessageCopies copies;
    private final Link link;
    private final ProblemLog problems = new ProblemLog(log);
    private final Map<Duration, Occupied> occupied = new ConcurrentHashMap<>();
    private final CompletableFuture<String> closed = new CompletableFuture<>();
    private final Thread thread = Waits.thread("retry-queues", this::run);
    private volatile @Nullable String problem;
    private @Nullable Channel channel;

    RetryQueueWatch(ServiceContext context, MessageCopies copies, Link link) {
        this.context = context;
        this.copies = copies;
        this.link = link;
    }

    /** Starts in the background. The tables must exist. */
    public void start() {
        thread.start();
    }

    /** Returns why this instance no longer uses the retry queues, or empty if it uses them. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns by how much a retry that is still in a retry queue may be late. Up to ten seconds is normal. */
    public List<Unfinished> overdue() {
        Instant now = context.machine().now();
        return occupied.entrySet().stream()
                .map(it -> new Unfinished(
                        Unfinished.Kind.RETRIES,
                        Duration.between(it.getValue().since().plus(it.getKey()), now),
                        "a retry in queue " + context.service().retryQueue(it.getKey()) + " has been overdue"))
                .toList();
    }

    private void run() throws InterruptedException {
        do {
            for (Duration delay : Participant.RETRY_QUEUE_DELAYS) {
                link.current().ifPresentOrElse(connection -> attempt(connection, delay), occupied::clear);
            }
        } while (!Waits.happens(closed, occupied.isEmpty() ? TICK_WHILE_EMPTY : TICK));
    }

    private void attempt(Connection connection, Duration delay) {
        String queue = context.service().retryQueue(delay);
        try {
            if (channel == null || !channel.isOpen()) {
                channel = Link.channel(connection);
            }
            check(channel, queue, delay);
            problems.ended(queue, "Retry queue %s can be checked again".formatted(queue));
        } catch (IOException | AbandonedException | RuntimeException e) {
            if (channel != null) {
                if (BrokerTrouble.refusal(channel.getCloseReason()) == AMQP.NOT_FOUND) {
                    occupied.remove(delay);
                }
                Link.abort(channel);
            }
            if (connection.isOpen() && !closed.isDone()) {
                problems.occurred(
                        queue,
                        ("Cannot check whether messages leave retry queue %s on time: %s. Late retries may go"
                                        + " unnoticed. If this persists, check the queue and the service's permissions")
                                .formatted(queue, BrokerTrouble.inWords(e)));
            }
        }
    }

    private void check(Channel open, String queue, Duration delay) throws IOException, AbandonedException {
        long messages = open.messageCount(queue);
        if (messages == 0) {
            occupied.remove(delay);
            return;
        }
        Occupied period = occupied.merge(
                delay, new Occupied(context.machine().now(), 0, messages, false), (it, first) -> it.next(messages));
        if (problem == null && period.checks() < delay.plus(GRACE).dividedBy(TICK)) {
            return;
        }
        // A busy queue is never empty either, so the age of its first message decides.
        for (long left = messages; left > 0 && !closed.isDone(); left--) {
            var taken = open.basicGet(queue, false);
            if (taken == null) {
                break;
            }
            Instant now = context.machine().now();
            Optional<Duration> age = failedAt(taken.getProps()).map(it -> Duration.between(it, now));
            boolean isLate =
                    age.filter(it -> it.compareTo(delay.plus(GRACE)) >= 0).isPresent();
            // If other messages have left, this one may have been late in reaching the queue.
            if (isLate && !period.hasShrunk()) {
                report(queue);
            }
            var delivery = new Delivery(open, taken.getEnvelope(), taken.getProps(), taken.getBody());
            Duration waited = age.filter(Duration::isPositive).orElse(Duration.ZERO);
            copies.storeRetry(delivery, Collections.max(List.of(Duration.ZERO, delay.minus(waited))));
            delivery.acknowledge();
            occupied.put(delay, new Occupied(now, 0, left, false));
            if (problem == null && age.isPresent() && !isLate) {
                break;
            }
        }
        occupied.remove(delay);
    }

    /** Empty for a message that was postponed, because it does not state when. */
    private static Optional<Instant> failedAt(BasicProperties properties) {
        try {
            return Optional.ofNullable(Headers.text(properties, FailedMessages.LAST_FAILED_AT))
                    .filter(it -> !Headers.of(properties).containsKey(POSTPONED))
                    .map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Lasts until a restart, because an unused queue cannot show that it works again. */
    private void report(String queue) {
        if (problem == null) {
            copies.avoidRetryQueues();
            problem = ("Messages do not leave retry queue %s on time, probably because another policy overrides"
                            + " Warren's. This instance keeps all retries in its outbox instead. Recreate the retry"
                            + " queues from the current definitions, or exclude them from that policy; then restart")
                    .formatted(queue);
        }
        problems.occurred("policy", problem);
    }

    @Override
    public void close() throws InterruptedException {
        closed.complete("the service is stopping");
        if (thread.isAlive()) {
            thread.join(TICK);
        }
    }
}
