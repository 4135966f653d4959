package dev.warren.internal.recovery;

import com.rabbitmq.client.Connection;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Replays;
import dev.warren.internal.journal.JournalScan;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads a part of the journal as the events of a service's subscribers. It chooses none of them. For one thread. */
final class JournalScanner {
    private static final int BATCH = 2_000;
    private static final int BATCH_BYTES = 4 << 20;

    interface Entries {
        void accept(Delivery entry) throws IOException, SQLException;
    }

    interface Batches {
        /** Returns whether reading is to continue. The offset is that of the last entry that was read. */
        boolean accept(List<Candidate> events, long offset) throws SQLException, InterruptedException;
    }

    /** Returns the events of an entry that belong into its batch. */
    interface Events {
        List<Candidate> of(Delivery entry) throws IOException;
    }

    private final Participant service;
    private final EventMessages<?> messages;
    private final Map<String, List<Subscriber>> byType;
    private final Instant start;
    private final long end;

    JournalScanner(RecoveryContext context, List<Subscriber> subscribers, Instant start, long end) {
        service = context.service();
        messages = new EventMessages<>(service, context.contract());
        byType = subscribers.stream().collect(Collectors.groupingBy(Subscriber::type));
        this.start = start;
        this.end = end;
    }

    Set<String> types() {
        return byType.keySet();
    }

    void read(Connection broker, Entries entries) throws IOException, SQLException, InterruptedException {
        try (var scan = new JournalScan(broker, start, end)) {
            for (Delivery entry = scan.next(); entry != null; entry = scan.next()) {
                entries.accept(entry);
            }
        }
    }

    /**
     * Returns false if the receiver has ended it.
     *
     * @param boundary an offset at which a batch must end
     */
    boolean readBatches(Connection broker, long boundary, Events events, Batches batches)
            throws IOException, SQLException, InterruptedException {
        var batch = new ArrayList<Candidate>();
        long bytes = 0;
        try (var scan = new JournalScan(broker, start, end)) {
            for (Delivery entry = scan.next(); entry != null; entry = scan.next()) {
                long offset = JournalScan.offset(entry);
                if (batch.addAll(events.of(entry))) {
                    bytes += entry.body().length;
                }
                if (batch.size() >= BATCH || bytes >= BATCH_BYTES || offset == boundary) {
                    if (!batches.accept(batch, offset)) {
                        return false;
                    }
                    batch.clear();
                    bytes = 0;
                }
            }
        }
        return end <= boundary || batches.accept(batch, end);
    }

    /** The routing key decides, as it does for the bindings of the queues. */
    List<Candidate> candidates(Delivery entry, Consumer<Subscriber> unreadable) {
        var subscribers = byType.get(entry.envelope().getRoutingKey());
        boolean isIgnored = Replays.run(entry.properties()).isPresent() && !service.catchesUp();
        if (subscribers == null || isIgnored) {
            return List.of();
        }
        Delivery identified = messages.identified(entry);
        UUID id = Candidate.uuid(identified.properties().getMessageId()).orElse(null);
        if (id == null) {
            subscribers.forEach(unreadable);
            return List.of();
        }
        return subscribers.stream()
                .map(it -> new Candidate(it, id, it.recipient().inboxId(id), identified))
                .toList();
    }
}
