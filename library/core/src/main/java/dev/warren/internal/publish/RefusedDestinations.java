package dev.warren.internal.publish;

import com.rabbitmq.client.AMQP;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.ProblemLog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Limits the attempts for destinations that the broker refuses, because each attempt puts a copy in the queues that do
 * accept the message. A message's first attempt is not limited, so those queues get new events without delay.
 *
 * <p>After a refusal, a destination pauses for as long as it has made no progress, which doubles the pause each time.
 * Then one message probes it, and each confirm allows one more message in flight. Thread-safe.
 */
final class RefusedDestinations implements PendingConfirms.ConfirmObserver {
    /** With the sweep's own delays, publishing resumes within a minute. */
    static final Duration LONGEST_PAUSE = Duration.ofSeconds(45);

    /** If no message returns from the outbox for this long after it was due, another instance has taken it. */
    private static final Duration EXPIRY = Duration.ofSeconds(15);

    /** Routing keys can be computed from events, so a full queue can have thousands. Further ones share a limit. */
    private static final int MOST_KEYS = 10;

    /** @param routingKey null for the whole exchange */
    private record Destination(String exchange, @Nullable String routingKey) {
        static Destination of(Message message) {
            return new Destination(message.exchange(), message.routingKey());
        }

        static Destination exchangeOf(Message message) {
            return new Destination(message.exchange(), null);
        }

        @Override
        public String toString() {
            return "exchange '" + exchange + (routingKey == null ? "'" : "' with routing key '" + routingKey + "'");
        }
    }

    private static final class Limit {
        final Destination destination;
        final Queue<Message> waiting = new ArrayDeque<>();
        long progressAt;
        long pausedUntil;
        int window = 1;
        int inFlight;
        boolean isRefused;

        /** A refusal that closes the channel disturbs other messages, so first attempts are limited as well. */
        boolean closesChannel;

        Limit(Destination destination, long now, Duration waited) {
            this.destination = destination;
            progressAt = now - waited.toNanos();
            pausedUntil = now;
        }
    }

    private final ProblemLog problems = new ProblemLog(LoggerFactory.getLogger(Relay.class));
    private final Map<Destination, Limit> limits = new HashMap<>();
    private final Map<UUID, Limit> admitted = new HashMap<>();
    private final Outgoing outgoing;
    private final long claimAge;
    private final LongSupplier nanoTime;
    private long expiredAt;

    RefusedDestinations(Outgoing outgoing, Duration claimAge, LongSupplier nanoTime) {
        this.outgoing = outgoing;
        this.claimAge = claimAge.toNanos();
        this.nanoTime = nanoTime;
        expiredAt = nanoTime.getAsLong();
    }

    /** Returns whether the message may be published now. If not, it is queued again or postponed later. */
    synchronized boolean admit(Message message) {
        Optional<Duration> waited = Outbox.waited(message);
        if (waited.isEmpty() && limits.isEmpty()) {
            return true;
        }
        Destination destination = limited(message);
        Limit limit = waited.isEmpty() ? limits.get(destination) : limit(destination, message);
        if (limit == null || (waited.isEmpty() && !limit.closesChannel)) {
            return true;
        }
        if (isPaused(limit)) {
            postpone(limit, message);
            return false;
        }
        if (admitted.containsKey(message.id())) {
            return true;
        }
        if (limit.inFlight >= limit.window) {
            limit.waiting.add(message);
            return false;
        }
        enter(limit, message);
        return true;
    }

    private Destination limited(Message message) {
        Limit shared = limits.get(Destination.exchangeOf(message));
        return shared != null && (shared.closesChannel || (shared.isRefused && !isRefused(Destination.of(message))))
                ? shared.destination
                : Destination.of(message);
    }

    private boolean isRefused(Destination destination) {
        Limit limit = limits.get(destination);
        return limit != null && limit.isRefused;
    }

    private Destination nacked(Message message) {
        Destination destination = limited(message);
        boolean hasRoom = isRefused(destination)
                || limits.values().stream()
                                .filter(it -> it.isRefused
                                        && it.destination.exchange().equals(message.exchange()))
                                .count()
                        < MOST_KEYS;
        return hasRoom ? destination : Destination.exchangeOf(message);
    }

    @Override
    public synchronized void landed(Message message, boolean sent) {
        if (!sent) {
            refuse(message, nacked(message), false, "a queue is full or unavailable (negative confirm)");
            return;
        }
        outgoing.landed(message, true);
        Limit limit = admitted.get(message.id());
        if (limit == null) {
            return;
        }
        limit.progressAt = nanoTime.getAsLong();
        if (!isPaused(limit)) {
            limit.pausedUntil = limit.progressAt;
            limit.closesChannel = false;
            limit.window++;
        }
        leave(message);
        if (!isPaused(limit) && limit.inFlight == 0) {
            limit.isRefused = false;
            problems.ended(
                    limit.destination.toString(),
                    "The broker accepts messages for %s again".formatted(limit.destination));
        }
    }

    @Override
    public synchronized void returned(Message message) {
        refuse(message, Destination.of(message), false, "no queue is bound");
    }

    /** Returns the routing keys of an exchange for which the broker currently refuses messages. */
    synchronized List<String> refusedKeys(String exchange) {
        return limits.values().stream()
                .filter(it -> it.isRefused && it.destination.exchange().equals(exchange))
                .flatMap(it -> Stream.ofNullable(it.destination.routingKey()))
                .toList();
    }

    /** The broker has closed a channel because of the message's destination. */
    synchronized void closedChannel(Message message, int code, String reason) {
        boolean isExchange = code == AMQP.NOT_FOUND || (code == AMQP.ACCESS_REFUSED && !reason.contains("to topic"));
        refuse(message, isExchange ? Destination.exchangeOf(message) : Destination.of(message), true, reason);
    }

    private void refuse(Message message, Destination destination, boolean closesChannel, String reason) {
        Limit limit = limit(destination, message);
        // If each refused first attempt started a pause, steady traffic would leave no time for a probe.
        if (!isPaused(limit) && (!limit.isRefused || closesChannel || admitted.containsKey(message.id()))) {
            long now = nanoTime.getAsLong();
            limit.pausedUntil = now + Math.max(claimAge, Math.min(LONGEST_PAUSE.toNanos(), now - limit.progressAt));
            limit.window = 1;
        }
        limit.isRefused = true;
        limit.closesChannel = closesChannel;
        problems.occurred(
                destination.toString(),
                ("The broker refuses messages for %s: %s. They stay in the outbox and are retried with growing delays."
                                + " If this persists, fix the cause on the broker")
                        .formatted(Destination.of(message), reason));
        postpone(limit, message);
    }

    /** The sweep adds the claim age to the delay. */
    private void postpone(Limit limit, Message message) {
        outgoing.postpone(message, Duration.ofNanos(Math.max(0, limit.pausedUntil - nanoTime.getAsLong() - claimAge)));
        leave(message);
    }

    private void enter(Limit limit, Message message) {
        admitted.put(message.id(), limit);
        limit.inFlight++;
    }

    /** Passes the place of a message that is no longer in flight to those that wait for it. */
    synchronized void leave(Message message) {
        Limit limit = admitted.remove(message.id());
        if (limit == null) {
            return;
        }
        limit.inFlight--;
        var next = new ArrayList<Message>();
        while (!limit.waiting.isEmpty() && (isPaused(limit) || limit.inFlight < limit.window)) {
            Message waiting = limit.waiting.remove();
            if (isPaused(limit)) {
                postpone(limit, waiting);
            } else {
                enter(limit, waiting);
                next.add(waiting);
            }
        }
        outgoing.takeBack(next);
    }

    /** The age of the row carries the length of the pause over to other instances and across restarts. */
    private Limit limit(Destination destination, Message message) {
        return limits.computeIfAbsent(
                destination,
                it -> new Limit(it, nanoTime.getAsLong(), Outbox.waited(message).orElse(Duration.ZERO)));
    }

    private boolean isPaused(Limit limit) {
        return nanoTime.getAsLong() - limit.pausedUntil < 0;
    }

    /** Forgets the destinations for which this instance has no more messages. Cheap enough for every message. */
    synchronized void expire() {
        long now = nanoTime.getAsLong();
        if (now - expiredAt < Duration.ofSeconds(1).toNanos()) {
            return;
        }
        expiredAt = now;
        for (Limit limit : List.copyOf(limits.values())) {
            if (limit.inFlight == 0 && now - limit.pausedUntil > claimAge + EXPIRY.toNanos()) {
                limits.remove(limit.destination);
                problems.ended(
                        limit.destination.toString(),
                        "This instance no longer retries messages for " + limit.destination);
            }
        }
    }

    List<String> current() {
        expire();
        return problems.current().stream().limit(MOST_KEYS).toList();
    }
}
