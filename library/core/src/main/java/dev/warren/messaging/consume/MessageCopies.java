package dev.warren.messaging.consume;

import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.consume.Outages.AbandonedException;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.ordering.Predecessors;
import dev.warren.messaging.ordering.Turns;
import dev.warren.messaging.ordering.WaitingEvents;
import dev.warren.messaging.retry.FailedMessages;
import dev.warren.messaging.retry.FailedMessages.Copy;
import dev.warren.messaging.retry.FailedMessages.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Commits copies of deliveries to the outbox: retries, dead letters and forwarded messages. Waits out any outage. */
final class MessageCopies {
    private final ServiceContext context;
    private final Outages outages;
    private final Background background;
    private final Duration claimAge;
    private final Map<String, Integer> postponed = new ConcurrentHashMap<>();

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

    /** Records that an ordered event is unfinished, because its copy leaves the outbox before it is handled. */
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
        Message message = copy.message();
        if (copy.parked()) {
            send(source.delivery(), stackTrace == null ? message : withStackTrace(message, stackTrace));
        } else {
            sendAt(source.delivery(), message, now.plus(copy.delay()));
        }
        String queue = source.queue();
        // Those of the service's queue are counted with its retries.
        if (failure.postponed() && !queue.equals(context.service().queue())) {
            postponed.merge(queue, 1, Integer::sum);
            background.schedule(() -> postponed.merge(queue, -1, Integer::sum), copy.delay());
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

    private static Message withStackTrace(Message copy, String stackTrace) {
        var properties = Headers.with(copy.properties(), FailedMessages.STACK_TRACE, stackTrace);
        return new Message(copy.id(), copy.exchange(), copy.routingKey(), properties, copy.body());
    }

    /** Stores a copy as a delayed event, which the sweep of any instance can claim once it is due. */
    void sendAt(Delivery delivery, Message copy, Instant due) throws AbandonedException {
        outages.transact(delivery, transaction -> {
            context.outbox().insertUntil(transaction, copy, due, claimAge);
            return copy;
        });
        context.sweepAt().accept(due);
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
