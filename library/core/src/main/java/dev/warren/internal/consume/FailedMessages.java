package dev.warren.internal.consume;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.amqp.MessageSize;
import dev.warren.internal.events.Message;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Retries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Creates the retry or the dead letter of a delivery that could not be handled. A copy keeps the body, the properties
 * and the message id, so the inbox detects duplicates. Its headers state why, when and how often it failed.
 */
public final class FailedMessages {
    /** How often handling has failed. */
    public static final String ATTEMPTS = "warren-attempts";

    /** The failures so far, oldest first: time and reason. */
    public static final String HISTORY = "warren-history";

    public static final String REASON = "warren-reason";
    public static final String HANDLER = Recipient.HEADER;

    /** On the dead letter of a handler that threw an exception. */
    public static final String STACK_TRACE = "warren-stack-trace";

    /** How often the message was put back without an attempt since it last failed. */
    public static final String POSTPONED = "warren-postponed";

    private static final int QUICK_POSTPONEMENTS = 10;

    /** The exchange to which the message was first published. A retry arrives through another one. */
    public static final String EXCHANGE = "warren-exchange";

    public static final String ROUTING_KEY = "warren-routing-key";
    public static final String FIRST_FAILED_AT = "warren-first-failed-at";
    public static final String LAST_FAILED_AT = "warren-last-failed-at";

    /** On a message of ours that could not be published as it was. */
    public static final String UNPUBLISHABLE = "warren-unpublishable";

    /** On a message that was sent back from the dead letters: it is not retried. */
    public static final String REDRIVEN = "warren-redriven";

    /** Addresses, which would deliver the copy to every listener again, and what the broker counts anew for every message. */
    private static final Pattern NOT_COPIED =
            Pattern.compile("CC|BCC|x-(delivery|acquired)-count|x-(first-|last-)?death.*");

    private static final int LONGEST_HISTORY = 20;

    private FailedMessages() {}

    /**
     * Why a message could not be handled, and whether trying again may help.
     *
     * @param retries none for what no later attempt can change
     * @param postponed whether the message was not tried at all, so that it comes back without counting as an attempt
     */
    public record Failure(@Nullable String reason, Retries retries, boolean postponed) {
        public Failure(@Nullable String reason, Retries retries) {
            this(reason, retries, false);
        }

        public static Failure postponed(String reason) {
            return new Failure(reason, Retries.DEFAULT, true);
        }

        public static Failure permanent(@Nullable String reason) {
            return new Failure(reason, Retries.NONE);
        }
    }

    /**
     * A copy and whether it goes to the dead letters.
     *
     * @param attempt how often the message has failed by now
     * @param delay how long the copy must stay in the outbox; zero if it is parked
     */
    public record Copy(Message message, long attempt, boolean parked, Duration delay) {}

    /** Returns a copy that returns to the given queue unless it is parked. */
    public static Copy copy(Recipient recipient, String queue, Delivery delivery, Failure failure, Instant now) {
        Participant participant = recipient.service();
        var headers = copiedHeaders(delivery);
        if (failure.postponed()) {
            long times = postponements(headers);
            headers.put(POSTPONED, times + 1);
            Duration wait = times < QUICK_POSTPONEMENTS ? Duration.ofSeconds(1) : Duration.ofSeconds(10);
            return new Copy(message(participant, queue, delivery, headers, now), attempts(headers), false, wait);
        }
        Optional<Duration> delay = failure.retries().delayAfter(attempts(headers) + 1);
        String reason = MessageSize.shortened(String.valueOf(failure.reason()));
        headers.remove(POSTPONED);
        headers.remove(STACK_TRACE);
        headers.put(ATTEMPTS, attempts(headers) + 1);
        headers.put(HISTORY, longer(headers.get(HISTORY), now + " " + reason));
        headers.put(REASON, reason);
        headers.put(HANDLER, recipient.label());
        headers.putIfAbsent(FIRST_FAILED_AT, now.toString());
        headers.put(LAST_FAILED_AT, now.toString());
        boolean parked = delay.isEmpty() || headers.containsKey(REDRIVEN);
        Message copy = message(participant, parked ? participant.deadQueue() : queue, delivery, headers, now);
        return new Copy(copy, attempts(headers), parked, parked ? Duration.ZERO : delay.get());
    }

    /** Returns a copy for the queue of a handler that should have received the message directly. */
    public static Message forwarded(Recipient recipient, String queue, Delivery delivery) {
        var headers = copiedHeaders(delivery);
        headers.put(HANDLER, recipient.label());
        return message(recipient.service(), queue, delivery, headers, Instant.now());
    }

    /** Returns a copy for the end of the service's queue, which does not count as postponed. */
    public static Message passedOn(Participant service, Delivery delivery) {
        return message(service, service.queue(), delivery, copiedHeaders(delivery), Instant.now());
    }

    private static Map<String, Object> copiedHeaders(Delivery delivery) {
        var headers = new HashMap<>(Headers.of(delivery.properties()));
        headers.keySet().removeIf(NOT_COPIED.asMatchPredicate());
        headers.putIfAbsent(EXCHANGE, delivery.envelope().getExchange());
        headers.putIfAbsent(ROUTING_KEY, delivery.envelope().getRoutingKey());
        return headers;
    }

    private static Message message(
            Participant participant, String queue, Delivery delivery, Map<String, Object> headers, Instant now) {
        BasicProperties properties = delivery.properties();
        // The metrics derive the delay of a retry from the time in its id.
        UUID id = Generators.timeBasedEpochGenerator().construct(now.toEpochMilli());
        // An expiration would make the copy vanish; a foreign user id would close the channel that publishes it.
        var copy = properties
                .builder()
                .headers(headers)
                .messageId(properties.getMessageId() == null ? id.toString() : properties.getMessageId())
                .deliveryMode(2)
                .expiration(null)
                .userId(null)
                .build();
        return new Message(id, participant.ownExchange(), queue, copy, delivery.body());
    }

    /** A publisher can set any value, and a message with a negative count would be retried forever. */
    public static long attempts(Map<String, Object> headers) {
        return count(headers.get(ATTEMPTS));
    }

    public static long postponements(Map<String, Object> headers) {
        return count(headers.get(POSTPONED));
    }

    private static long count(@Nullable Object header) {
        return header instanceof Number number ? Math.clamp(number.longValue(), 0, 1_000_000) : 0;
    }

    private static List<Object> longer(@Nullable Object history, String failure) {
        var entries = history instanceof List<?> before ? new ArrayList<Object>(before) : new ArrayList<>();
        entries.add(failure);
        return List.copyOf(entries.subList(Math.max(0, entries.size() - LONGEST_HISTORY), entries.size()));
    }
}
