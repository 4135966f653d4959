package dev.warren.messaging.recovery;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.warren.messaging.Contract;
import dev.warren.messaging.Participant;
import dev.warren.messaging.broker.BrokerTrouble;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.events.Replays;
import dev.warren.messaging.journal.JournalScan;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Compares the queues of a stopped service with the journal. It reads the first message of each, and returns it.
 *
 * @param unjournalled the consumed types that the service declares with {@code journal = false}
 * @param oldestRecoverable a recovery leaves out earlier events, because the inbox may have forgotten them
 */
@ApiStatus.Internal
public record QueueInspection(
        Participant service, Contract<?> contract, Set<String> unjournalled, Instant oldestRecoverable) {

    public List<QueueReport> run(Connection broker) throws IOException, InterruptedException {
        var reports = new ArrayList<QueueReport>();
        for (var queue : service.queues().entrySet()) {
            if (!queue.getValue().isEmpty()) {
                reports.add(inspect(
                        broker,
                        queue.getKey(),
                        queue.getValue().stream().sorted().toList()));
            }
        }
        return List.copyOf(reports);
    }

    private QueueReport inspect(Connection broker, String queue, List<String> types)
            throws IOException, InterruptedException {
        var reasons = new ArrayList<String>();
        List<String> outside = types.stream().filter(this::bypassesJournal).toList();
        if (!outside.isEmpty()) {
            reasons.add("The journal does not keep " + String.join(", ", outside));
        }
        long messages = 0;
        Instant oldest = null;
        Channel channel = Link.channel(broker);
        try {
            var state = channel.queueDeclarePassive(queue);
            messages = state.getMessageCount();
            GetResponse first = state.getConsumerCount() > 0 ? null : channel.basicGet(queue, false);
            if (first == null) {
                reasons.add(
                        state.getConsumerCount() > 0 ? "It has a consumer, so stop the service first" : "It is empty");
            } else {
                channel.basicNack(first.getEnvelope().getDeliveryTag(), false, /* requeue= */ true);
                oldest = Candidate.statedTime(
                        new Delivery(channel, first.getEnvelope(), first.getProps(), first.getBody()));
                if (oldest == null
                        || oldest.isBefore(oldestRecoverable)
                        || Replays.run(first.getProps()).isPresent()) {
                    reasons.add(
                            "A recovery would leave out its first message, which is too old, unreadable or replayed");
                } else if (reasons.isEmpty()) {
                    reasons.addAll(searchJournal(broker, types, first.getProps().getMessageId(), oldest));
                }
            }
        } catch (IOException e) {
            reasons.add("It cannot be compared with the journal: " + BrokerTrouble.inWords(e));
        } finally {
            Link.abort(channel);
        }
        return new QueueReport(queue, types, messages, oldest, reasons);
    }

    private boolean bypassesJournal(String type) {
        return unjournalled.contains(type)
                || service.routes().hasSource(type)
                || contract.aliases().containsValue(type);
    }

    /** The publisher decides what the journal keeps, so only an entry shows that it keeps a type. */
    private static List<String> searchJournal(
            Connection broker, List<String> types, @Nullable String firstId, Instant oldest)
            throws IOException, InterruptedException {
        var unseen = new TreeSet<>(types);
        boolean hasFirst = false;
        long end = JournalScan.end(broker);
        if (end >= 0) {
            try (var scan = new JournalScan(broker, oldest.minus(MarkerTable.MARGIN), end)) {
                for (Delivery it = scan.next(); it != null && !(hasFirst && unseen.isEmpty()); it = scan.next()) {
                    unseen.remove(it.envelope().getRoutingKey());
                    hasFirst |=
                            firstId != null && firstId.equals(it.properties().getMessageId());
                }
            }
        }
        var reasons = new ArrayList<String>();
        if (!hasFirst) {
            reasons.add("The journal lacks its first message");
        }
        if (!unseen.isEmpty()) {
            reasons.add("The journal has no recent event of " + String.join(", ", unseen));
        }
        return reasons;
    }
}
