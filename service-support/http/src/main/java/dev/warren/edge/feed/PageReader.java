package dev.warren.edge.feed;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.internal.journal.JournalScan;
import dev.warren.messaging.UnavailableException;
import io.micronaut.http.HttpStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a page of events from the journal. Unlike the feed, it does not first read the earlier entries to detect
 * duplicates, so its cost does not depend on the journal's length.
 */
record PageReader(ServiceHost host, FeedEvents events, Selection selection, int limit) {

    /** Ends a page whose filter matches few events. */
    private static final int MOST_ENTRIES = 2_000;

    private static final int MOST_BYTES = 1_000_000;

    /** A position may come from a node of the cluster that is ahead of this one. */
    private static final Duration REPLICA_LAG = Duration.ofSeconds(2);

    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private static final int CLOSE_MILLIS = 2_000;

    /** @param after null for the oldest retained event */
    EventPage read(@Nullable JournalPosition after) throws InterruptedException {
        try {
            // A stream whose entries find no room in memory blocks its whole connection.
            Connection broker = host.connect("scans the journal");
            try {
                return read(broker, after);
            } finally {
                broker.abort(CLOSE_MILLIS);
            }
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            throw new UnavailableException("the journal cannot be read at the moment", RETRY_AFTER, e);
        }
    }

    private EventPage read(Connection broker, @Nullable JournalPosition after)
            throws IOException, InterruptedException {
        JournalPosition from = Objects.requireNonNullElse(after, Blocks.START);
        boolean isStart = from.equals(Blocks.START);
        long end = end(broker, isStart ? -1 : from.offset());
        if (isStart && end < 0) {
            return new EventPage(List.of(), Blocks.text(from), false);
        }
        if (from.offset() > end) {
            throw notRetained(from);
        }
        try (var scan = new JournalScan(broker, from.offset(), end)) {
            // For an offset that it no longer has, the broker begins with its oldest entry.
            JournalEntry first = next(scan);
            boolean isRetained = first != null
                    && (isStart ? first.offset() == 0 : first.mark().equals(from));
            if (after != null && !isRetained) {
                throw notRetained(from);
            }
            return read(isStart ? first : next(scan), scan, from);
        }
    }

    private static long end(Connection broker, long expected) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + REPLICA_LAG.toNanos();
        long end = JournalScan.end(broker);
        while (end < expected && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(100);
            end = JournalScan.end(broker);
        }
        return end;
    }

    private EventPage read(@Nullable JournalEntry first, JournalScan scan, JournalPosition after)
            throws IOException, InterruptedException {
        var found = new LinkedHashMap<String, FeedEvent>();
        JournalPosition position = after;
        long bytes = 0;
        JournalEntry entry = first;
        for (int read = 0; entry != null; read++, entry = next(scan)) {
            boolean isFull = found.size() == limit || bytes >= MOST_BYTES || read >= MOST_ENTRIES;
            if (isFull && !position.equals(after)) {
                break;
            }
            String id = entry.mark().id();
            // Any other message is no event, and cannot be named by a position.
            if (id != null && Ids.isId(id)) {
                position = entry.mark();
                FeedEvent event = events.of(entry).filter(selection).orElse(null);
                if (event != null && found.putIfAbsent(id, event) == null) {
                    bytes += event.block().length;
                }
            }
        }
        return new EventPage(
                found.values().stream().map(FeedEvents::json).toList(), Blocks.text(position), entry != null);
    }

    private static @Nullable JournalEntry next(JournalScan scan) throws IOException, InterruptedException {
        Delivery next = scan.next();
        return next == null ? null : new JournalEntry(JournalScan.offset(next), next.properties(), next.body());
    }

    private static ProblemException notRetained(JournalPosition after) {
        return new ProblemException(
                        HttpStatus.GONE,
                        "POSITION_NOT_RETAINED",
                        "The journal no longer has this position, because it is too old or the broker was replaced,"
                                + " so events may be missing. Omit after to continue with the oldest retained event,"
                                + " and compare your data with GET /orders")
                .at("after", Blocks.text(after));
    }
}
