package dev.warren.internal.recovery;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.warren.internal.amqp.BrokerFailures;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.events.Replays;
import dev.warren.internal.journal.JournalScan;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.recovery.QueueReport;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the queues of a stopped service with the journal. It reads the first messages of each, and returns them.
 *
 * @param unjournalled the consumed types that the service declares with {@code journal = false}
 * @param oldestRecoverable a recovery leaves out earlier events, because the inbox may have forgotten them
 */
public record QueueInspection(
        Participant service, Contract<?> contract, Set<String> unjournalled, Instant oldestRecoverable) {

    /** The oldest message need not be the first, because a stopped consumer returns its prefetched ones in any order. */
    private static final int MOST_READ = 2_000;

    private record Message(String id, @Nullable Instant time, boolean isLeftOut) {}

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
        Channel channel = ReconnectingConnection.channel(broker);
        try {
            var state = channel.queueDeclarePassive(queue);
            messages = state.getMessageCount();
            List<Message> first = state.getConsumerCount() > 0 ? List.of() : peek(channel, queue);
            oldest = first.stream()
                    .flatMap(it -> Stream.ofNullable(it.time()))
                    .min(Instant::compareTo)
                    .orElse(null);
            if (first.isEmpty()) {
                reasons.add(
                        state.getConsumerCount() > 0 ? "It has a consumer, so stop the service first" : "It is empty");
            } else if (oldest == null
                    || oldest.isBefore(oldestRecoverable)
                    || first.stream().anyMatch(Message::isLeftOut)) {
                reasons.add("A recovery would leave out a message that is too old, unreadable or replayed");
            } else if (reasons.isEmpty()) {
                reasons.addAll(searchJournal(broker, types, first, oldest));
            }
        } catch (IOException e) {
            reasons.add("It cannot be compared with the journal: " + BrokerFailures.describe(e));
        } finally {
            ReconnectingConnection.abort(channel);
        }
        return new QueueReport(queue, types, messages, oldest, reasons);
    }

    private static List<Message> peek(Channel channel, String queue) throws IOException {
        var messages = new ArrayList<Message>();
        while (messages.size() < MOST_READ && channel.basicGet(queue, false) instanceof GetResponse it) {
            Instant time = Candidate.statedTime(new Delivery(channel, it.getEnvelope(), it.getProps(), it.getBody()));
            String id = Objects.requireNonNullElse(it.getProps().getMessageId(), "");
            messages.add(new Message(
                    id,
                    time,
                    id.isEmpty() || time == null || Replays.run(it.getProps()).isPresent()));
        }
        // This returns the messages to their queue.
        ReconnectingConnection.abort(channel);
        return messages;
    }

    private boolean bypassesJournal(String type) {
        return unjournalled.contains(type)
                || service.routes().hasSource(type)
                || contract.aliases().containsValue(type);
    }

    /** The publisher decides what the journal keeps, so only an entry shows that it keeps a type. */
    private static List<String> searchJournal(
            Connection broker, List<String> types, List<Message> messages, Instant oldest)
            throws IOException, InterruptedException {
        var unseen = new TreeSet<>(types);
        var missing = new HashSet<>(messages.stream().map(Message::id).toList());
        long end = JournalScan.end(broker);
        if (end >= 0) {
            try (var scan = new JournalScan(broker, oldest.minus(MarkerTable.MARGIN), end)) {
                for (Delivery it = scan.next();
                        it != null && !(missing.isEmpty() && unseen.isEmpty());
                        it = scan.next()) {
                    unseen.remove(it.envelope().getRoutingKey());
                    missing.remove(it.properties().getMessageId());
                }
            }
        }
        var reasons = new ArrayList<String>();
        if (!missing.isEmpty()) {
            reasons.add("The journal lacks %s of its messages".formatted(missing.size()));
        }
        if (!unseen.isEmpty()) {
            reasons.add("The journal has no recent event of " + String.join(", ", unseen));
        }
        return reasons;
    }
}
