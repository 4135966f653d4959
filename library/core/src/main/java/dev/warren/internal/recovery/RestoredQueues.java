package dev.warren.internal.recovery;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.FailedMessages;
import dev.warren.internal.consume.QueueRewriter;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Brings the queues of a restored service into the order of the journal. Use each object once. */
final class RestoredQueues {

    /** The waiting messages of further events stay in their queues, and the inbox skips them. */
    private static final int REMEMBERED = 200_000;

    private final RecoveryContext context;
    private final RestorePlan plan;
    private final QueueRewriter queues;
    private final GapDelivery omissions;
    private final EventMessages<?> messages;

    /** The inbox ids of the events that this run has appended. */
    private final Set<UUID> delivered = new HashSet<>();

    /** The number of messages that this run has put into each queue. */
    private final Map<String, Long> appended = new TreeMap<>();

    /** Marks this run's copies. A run removes only those of earlier runs, so two at once cannot lose an event. */
    private final long startedAt;

    RestoredQueues(RecoveryContext context, RestorePlan plan, Connection broker, CompletableFuture<?> stopping)
            throws IOException {
        this.context = context;
        this.plan = plan;
        startedAt = context.clock().millis();
        queues = new QueueRewriter(broker, context.service().ownExchange());
        omissions = new GapDelivery(context, null, stopping);
        messages = new EventMessages<>(context.service(), context.contract());
    }

    /** Returns a sentence for each queue that has messages outside the order of the journal. */
    List<String> repair(Comparison comparison)
            throws IOException, SQLException, InterruptedException, TimeoutException {
        try {
            if (!comparison.run(-1, this::deliver)) {
                throw new IOException("the service is stopping or cannot empty its outbox");
            }
        } catch (UncheckedIOException e) {
            throw new IOException("the broker has not stored a recovered event", e);
        }
        queues.awaitConfirms();
        var findings = new ArrayList<String>();
        for (Map.Entry<String, Long> waiting : plan.waiting.entrySet()) {
            String queue = waiting.getKey();
            long kept = waiting.getValue() - queues.filter(queue, waiting.getValue(), it -> keep(queue, it));
            appended.merge(queue, kept, Long::sum);
            if (kept > 0) {
                findings.add("Messages of %s that are handled after the recovered events, even if they are older: %s"
                        .formatted(queue, kept));
            }
        }
        if (plan.gap.awaitsOperator()) {
            findings.addAll(newArrivals());
        }
        return findings;
    }

    private List<String> newArrivals() throws IOException {
        var findings = new ArrayList<String>();
        for (Map.Entry<String, Long> it : appended.entrySet()) {
            long arrived = queues.depth(it.getKey()) - it.getValue();
            if (arrived > 0) {
                findings.add("Messages that reached %s during the recovery, and can be handled before older ones: %s"
                        .formatted(it.getKey(), arrived));
            }
        }
        return findings;
    }

    /** The outbox is bypassed, because the waiting messages may be moved only when these are in the queue. */
    private boolean deliver(Comparison.Batch batch) throws SQLException, InterruptedException {
        if (!omissions.accept(new Comparison.Batch(List.of(), batch.omitted(), batch.offset()))) {
            return false;
        }
        for (Candidate event : batch.missing()) {
            if (!plan.delayedStarts.events().containsKey(event.id())) {
                append(event);
            }
        }
        return true;
    }

    private void append(Candidate event) throws InterruptedException {
        Message copy = event.message();
        BasicProperties marked = Headers.with(copy.properties(), SagaOrigin.RECOVERED, startedAt);
        try {
            queues.append(copy.routingKey(), marked, copy.body());
        } catch (IOException | TimeoutException e) {
            throw new UncheckedIOException(new IOException(e));
        }
        appended.merge(copy.routingKey(), 1L, Long::sum);
        if (delivered.size() < REMEMBERED) {
            delivered.add(event.inboxId());
        }
    }

    private Optional<BasicProperties> keep(String queue, Delivery waiting) {
        Delivery message = messages.identified(waiting);
        List<Candidate> events = events(queue, message);
        boolean isReplaced =
                mayReplace(message.properties()) && events.stream().allMatch(it -> delivered.contains(it.inboxId()));
        if (!events.isEmpty() && (isReplaced || plan.lost.includes(events.getFirst()))) {
            return Optional.empty();
        }
        return Optional.of(FailedMessages.passedOn(context.service(), message).properties());
    }

    /** The journal lacks the edits of a redriven dead letter. */
    private boolean mayReplace(BasicProperties waiting) {
        Map<String, Object> headers = Headers.of(waiting);
        return !headers.containsKey(FailedMessages.REDRIVEN)
                && !(headers.get(SagaOrigin.RECOVERED) instanceof Long run && run >= startedAt);
    }

    /** Returns the message as the event of each running subscriber that takes it from this queue. */
    private List<Candidate> events(String queue, Delivery message) {
        UUID id = Candidate.uuid(message.properties().getMessageId()).orElse(null);
        if (id == null) {
            return List.of();
        }
        String addressee = Headers.text(message.properties(), Recipient.HEADER);
        var events = new ArrayList<Candidate>();
        for (Subscriber it : plan.subscribers) {
            if (it.queue().equals(queue)
                    && it.type().equals(message.properties().getType())
                    && (addressee == null || addressee.equals(it.recipient().label()))) {
                events.add(new Candidate(it, id, it.recipient().inboxId(id), message));
            }
        }
        return events;
    }
}
