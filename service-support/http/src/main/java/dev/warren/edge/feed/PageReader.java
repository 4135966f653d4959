package dev.warren.edge.feed;

import com.rabbitmq.client.Connection;
import dev.warren.edge.feed.IndexedScan.Entry;
import dev.warren.edge.problem.ProblemException;
import dev.warren.internal.journal.JournalPosition;
import io.micronaut.http.HttpStatus;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a page of events from the journal. Unlike the feed, it does not first read the earlier entries to detect
 * duplicates, so its cost does not depend on the journal's length.
 */
record PageReader(Journal journal, Selection selection, int limit) {

    /** Ends a page whose filter matches few events. Entries that the index skips do not count. */
    private static final int MOST_ENTRIES = 2_000;

    /** From here on, a page ends with a segment. Otherwise no page would read that segment whole and index it. */
    private static final int ENOUGH_ENTRIES = 1_500;

    private static final int MOST_BYTES = 1_000_000;
    private static final int MOST_BYTES_READ = 32_000_000;

    /** @param after null for the oldest retained event */
    EventPage read(@Nullable JournalPosition after) throws InterruptedException {
        return journal.read(broker -> read(broker, after));
    }

    private EventPage read(Connection broker, @Nullable JournalPosition after)
            throws IOException, InterruptedException {
        JournalPosition from = Objects.requireNonNullElse(after, Blocks.START);
        boolean isStart = from.equals(Blocks.START);
        long end = Journal.end(broker, isStart ? -1 : from.offset());
        if (isStart && end < 0) {
            return new EventPage(List.of(), Blocks.text(from), false);
        }
        if (from.offset() > end) {
            throw notRetained(from);
        }
        try (var scan = new IndexedScan(journal, broker, from.offset(), end, it -> it.mayMatch(selection))) {
            // For an offset that it no longer has, the broker begins with its oldest entry.
            Entry first = scan.next();
            boolean isRetained = first != null
                    && (isStart
                            ? first.position().offset() == 0
                            : first.position().equals(from));
            if (after != null && !isRetained) {
                throw notRetained(from);
            }
            return read(isStart ? first : scan.next(), scan, from, end);
        }
    }

    private EventPage read(@Nullable Entry first, IndexedScan scan, JournalPosition after, long end)
            throws IOException, InterruptedException {
        var found = new LinkedHashMap<String, FeedEvent>();
        JournalPosition position = after;
        int entries = 0;
        long bytes = 0;
        long bytesRead = 0;
        for (Entry entry = first; entry != null; entry = scan.next()) {
            position = entry.position();
            FeedEvent event = entry.event(selection).orElse(null);
            if (event != null && found.putIfAbsent(position.id(), event) == null) {
                bytes += event.block().length;
            }
            bytesRead += entry.message().body().length;
            if (found.size() == limit
                    || bytes >= MOST_BYTES
                    || bytesRead >= MOST_BYTES_READ
                    || ++entries >= (Segment.endsAt(position) ? ENOUGH_ENTRIES : MOST_ENTRIES)) {
                break;
            }
        }
        return new EventPage(
                found.values().stream().map(FeedEvents::json).toList(), Blocks.text(position), position.offset() < end);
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
