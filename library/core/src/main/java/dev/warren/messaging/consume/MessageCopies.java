package dev.warren.messaging.consume;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.messaging.Participant;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.broker.MessageSize;
import dev.warren.messaging.consume.Outages.AbandonedException;
import dev.warren.messaging.database.Availability;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.ordering.Predecessors;
import dev.warren.messaging.ordering.Turns;
import dev.warren.messaging.ordering.WaitingEvents;
import dev.warren.messaging.retry.FailedMessages;
import dev.warren.messaging.retry.FailedMessages.Copy;
import dev.warren.messaging.retry.FailedMessages.Failure;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits copies of deliveries to the outbox: retries, dead letters and forwarded messages. Waits out any outage. */
final class MessageCopies {
    /** The outbox sweep runs every few seconds at most, so shorter delays get a timer as well. */
    private static final Duration LONGEST_TIMER = Duration.ofMinutes(1);

    private static final int MOST_TIMERS = 2_000;

    /** An operator has no time to start a shorter retry early. */
    private static final Duration LONGEST_UNCHECKED = Duration.ofSeconds(2);

    private static final Logger log = LoggerFactory.getLogger(Deliveries.LOGGER_NAME);

    private final ServiceContext context;
    private final Outages outages;
    private final Background background;
    private final Duration claimAge;
    private final Semaphore timers = new Semaphore(MOST_TIMERS);
    private final Map<String, Integer> postponed = new ConcurrentHashMap<>();
    private volatile boolean avoidsRetryQueues;

    MessageCopies(ServiceContext context, Outages outages, Background background, Duration claimAge) {
        this.context = context;
        this.outages = outages;
        this.background = background;
        this.claimAge = claimAge;
    }

    /** Uses an insert, because that waits for a commit that is still in progress, and a query does not. */
    boolean isInInbox(IncomingEvent event) throws AbandonedException {
        return outages.transact(event.delivery(), transaction -> {
            Set<UUID> absent = context.inbox()
                    .insert(
                            transaction,
                            List.of(event.inboxId()),
                            context.machine().now());
            context.inbox().remove(transaction, absent);
            return absent.isEmpty();
        });
    }

    void clearCrashCounter(IncomingEvent event) throws AbandonedException {
        outages.transact(event.delivery(), transaction -> {
            context.suspects().clear(transaction, event.inboxId());
            return event;
        });
    }

    /** A retry queue cannot be searched, so the database must know that an ordered event is unfinished. */
    void noteWaiting(Settlement.Source source) throws AbandonedException {
        var properties = source.delivery().properties();
        String id = String.valueOf(properties.getMessageId());
        if (Predecessors.areNamed(properties)
                && Predecessors.isId(id)
                && FailedMessages.postponements(Headers.of(properties)) == 0) {
            outages.transact(source.delivery(), transaction -> {
                new WaitingEvents(source.recipient())
                        .add(
                                transaction,
                                UUID.fromString(id),
                                properties,
                                context.machine().now());
                return id;
            });
        }
    }

    /** Stores the retry or the dead letter of a delivery. */
    Copy store(Settlement.Source source, Failure failure, @Nullable String stackTrace) throws AbandonedException {
        Instant now = context.machine().now();
        Copy copy = FailedMessages.copy(source.recipient(), source.queue(), source.delivery(), failure, now);
        Message message =
                copy.parked() && stackTrace != null ? withStackTrace(copy.message(), stackTrace) : copy.message();
        var avoidedDelay = Participant.RETRY_QUEUE_DELAYS.stream()
                .filter(it ->
                        avoidsRetryQueues && context.service().retryQueue(it).equals(message.routingKey()))
                .findFirst();
        if (avoidedDelay.isPresent()) {
            storeDelayed(source.delivery(), toServiceQueue(message.properties(), message.body()), avoidedDelay.get());
        } else if (copy.delay().isZero()) {
            send(source.delivery(), message);
        } else {
            storeDelayed(source.delivery(), message, copy.delay());
        }
        return copy;
    }

    void send(Delivery delivery, Message copy) throws AbandonedException {
        context.relay().accept(outages.transact(delivery, transaction -> {
            context.outbox()
                    .insert(transaction, List.of(copy), context.machine().now());
            return List.of(copy);
        }));
    }

    /** @param delay until the message returns; zero for a dead letter, which ends the wait */
    void holdDeadlines(Delivery delivery, ReturningMessage message, Duration delay) throws AbandonedException {
        outages.transact(delivery, transaction -> {
            Instant now = context.machine().now();
            message.store(transaction, now, now.plus(delay));
            return message;
        });
    }

    /** Makes all further retries wait in the outbox. */
    void avoidRetryQueues() {
        avoidsRetryQueues = true;
    }

    /** Stores a message from a retry queue, so that it reaches the service's queue after the delay. */
    void storeRetry(Delivery delivery, Duration delay) throws AbandonedException {
        var headers = new HashMap<>(Headers.of(delivery.properties()));
        headers.remove("x-delivery-count");
        var properties = delivery.properties().builder().headers(headers).build();
        storeDelayed(delivery, toServiceQueue(properties, delivery.body()), delay);
    }

    private Message toServiceQueue(BasicProperties properties, byte[] body) {
        Participant service = context.service();
        UUID id = Generators.timeBasedEpochGenerator().generate();
        return new Message(id, service.ownExchange(), service.queue(), properties, body);
    }

    private static Message withStackTrace(Message copy, String stackTrace) {
        var properties = Headers.with(copy.properties(), FailedMessages.STACK_TRACE, stackTrace);
        return new Message(copy.id(), copy.exchange(), copy.routingKey(), properties, copy.body());
    }

    private void storeDelayed(Delivery delivery, Message copy, Duration delay) throws AbandonedException {
        Instant due = context.machine().now().plus(delay);
        boolean hasTimer = delay.compareTo(LONGEST_TIMER) <= 0
                && copy.body().length <= MessageSize.SMALL
                && timers.availablePermits() > 0;
        // The sweep takes over a claim age after the timer should have fired.
        outages.transact(delivery, transaction -> {
            context.outbox().insertUntil(transaction, copy, due, hasTimer ? Duration.ZERO : claimAge);
            return copy;
        });
        // Nothing is sent yet, but an idle sweep would look too late.
        context.relay().accept(List.of());
        if (hasTimer && timers.tryAcquire()) {
            int counted = Headers.of(copy.properties()).containsKey(FailedMessages.POSTPONED) ? 1 : 0;
            postponed.merge(copy.routingKey(), counted, Integer::sum);
            background.schedule(
                    () -> {
                        timers.release();
                        postponed.merge(copy.routingKey(), -counted, Integer::sum);
                        if (delay.compareTo(LONGEST_UNCHECKED) <= 0) {
                            context.relay().accept(List.of(copy));
                        } else {
                            background.execute(() -> relayIfWaiting(copy));
                        }
                    },
                    delay);
        }
    }

    /** An operator may have started the retry early, and a second copy would get its own series of attempts. */
    private void relayIfWaiting(Message copy) {
        try {
            if (!Availability.call(
                    context.transactions(), it -> context.outbox().contains(it, copy.id()))) {
                return;
            }
        } catch (SQLException | RuntimeException e) {
            log.debug("The retry {} is sent although the outbox could not be read: {}", copy.id(), e.toString());
        }
        context.relay().accept(List.of(copy));
    }

    int postponed(String queue) {
        return postponed.getOrDefault(queue, 0);
    }

    /**
     * Copies a delivery from the service's queue to the queues of other routes, if there are any.
     *
     * @param inboxId recorded as handled by the service, if no unnamed handler will do that; otherwise null
     */
    void forward(Delivery delivery, List<Destination> routes, @Nullable UUID inboxId) throws AbandonedException {
        if (routes.isEmpty()) {
            return;
        }
        var copies = routes.stream()
                .map(route -> FailedMessages.forwarded(route.recipient(), route.queue(), delivery))
                .toList();
        List<UUID> ids = inboxId == null ? List.of() : List.of(inboxId);
        context.relay().accept(outages.transact(delivery, transaction -> {
            Instant now = context.machine().now();
            if (context.inbox().insert(transaction, ids, now).size() < ids.size()) {
                return List.<Message>of();
            }
            var messages = new ArrayList<>(copies);
            if (!ids.isEmpty()) {
                messages.addAll(new Turns(context.service()).release(transaction, ids));
            }
            context.outbox().insert(transaction, messages, now);
            return messages;
        }));
    }
}
