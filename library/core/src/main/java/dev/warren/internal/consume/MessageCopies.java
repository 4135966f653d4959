package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages.Copy;
import dev.warren.internal.consume.FailedMessages.Failure;
import dev.warren.internal.consume.Outages.AbandonedException;
import dev.warren.internal.consume.Settlement.Source;
import dev.warren.internal.events.Message;
import dev.warren.internal.events.VersionsHeader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** Stores the retry or the dead letter of a delivery. A dead letter ends the wait of a saga's deadlines. */
    Copy store(Source source, Failure failure, @Nullable String stackTrace, Optional<ReturningMessage> returning)
            throws AbandonedException {
        Instant now = context.machine().now();
        String queue = source.queue();
        Copy copy = FailedMessages.copy(source.recipient(), queue, source.delivery(), failure, now);
        Message message = copy.parked() && stackTrace != null
                ? copy.message().withHeader(FailedMessages.STACK_TRACE, stackTrace)
                : copy.message();
        send(source.delivery(), source.recipient(), message, copy.delay(), returning);
        // Those of the service's queue are counted with its retries.
        if (failure.postponed() && !queue.equals(context.service().queue())) {
            postponed.merge(queue, 1, Integer::sum);
            background.schedule(() -> postponed.merge(queue, -1, Integer::sum), copy.delay());
        }
        return copy;
    }

    /** Returns a delivery to the service's queue without counting an attempt or a postponement. */
    void passOn(Delivery delivery, Recipient recipient, Duration delay) throws AbandonedException {
        send(delivery, recipient, FailedMessages.passedOn(context.service(), delivery), delay, Optional.empty());
    }

    /** A copy with a delay is stored as a delayed event, which the sweep of any instance can claim once it is due. */
    private void send(
            Delivery delivery, Recipient recipient, Message copy, Duration delay, Optional<ReturningMessage> returning)
            throws AbandonedException {
        var properties = delivery.properties();
        String id = String.valueOf(properties.getMessageId());
        // Nothing must wait for a version that will be skipped without an inbox row.
        boolean isOrdered = Predecessors.areNamed(properties)
                && Predecessors.isId(id)
                && (consumes(recipient, String.valueOf(properties.getType()))
                        || VersionsHeader.read(properties).stream().noneMatch(it -> consumes(recipient, it)));
        Instant due = outages.transact(delivery, transaction -> {
            Instant now = context.machine().now();
            if (isOrdered && FailedMessages.postponements(Headers.of(properties)) == 0) {
                new WaitingEvents(recipient).add(transaction, UUID.fromString(id), properties, now);
            }
            if (delay.isZero()) {
                context.outbox().insert(transaction, List.of(copy), now);
            } else {
                context.outbox().insertUntil(transaction, copy, now.plus(delay), claimAge);
            }
            if (returning.isPresent()) {
                returning.get().store(transaction, now, now.plus(delay));
            }
            return now.plus(delay);
        });
        if (delay.isZero()) {
            context.relay().send(List.of(copy));
        } else {
            context.relay().sendAt(due);
        }
    }

    private static boolean consumes(Recipient recipient, String type) {
        var queues = recipient.service().queues();
        return queues.getOrDefault(recipient.queue(type), Set.of()).contains(type);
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
        context.relay().send(outages.transact(delivery, transaction -> {
            Instant now = context.machine().now();
            if (context.inbox().insert(transaction, ids, now).size() < ids.size()) {
                return List.<Message>of();
            }
            var messages = new ArrayList<>(copies);
            if (!ids.isEmpty()) {
                messages.addAll(new Resequencer(context.service()).release(transaction, ids));
            }
            context.outbox().insert(transaction, messages, now);
            return messages;
        }));
    }
}
