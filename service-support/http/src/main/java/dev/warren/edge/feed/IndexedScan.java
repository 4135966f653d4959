package dev.warren.edge.feed;

import com.rabbitmq.client.Connection;
import dev.warren.edge.feed.FeedEvents.Parsed;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.internal.journal.JournalScan;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a part of the journal. It skips the indexed segments that its reader does not need, and adds those that it has
 * to read to the index. Not thread-safe.
 */
final class IndexedScan implements AutoCloseable {

    /** Small, because each skip and each full page discards the entries that the broker has sent ahead. */
    private static final int PREFETCH = 64;

    private final Journal journal;
    private final Connection broker;
    private final long end;
    private final Predicate<Segment> isSkippable;
    private JournalScan scan;
    private @Nullable JournalPosition position;
    private Segment.@Nullable Builder unindexed;

    /** @param start as for a {@link JournalScan}, which begins with the oldest entry if that is later */
    IndexedScan(Journal journal, Connection broker, Object start, long end, Predicate<Segment> isNeeded)
            throws IOException {
        this.journal = journal;
        this.broker = broker;
        this.end = end;
        isSkippable = segment -> segment.last().offset() <= end && !isNeeded.test(segment);
        scan = new JournalScan(broker, start, end, PREFETCH);
    }

    /** Returns the next entry, or null at the end. Of skipped segments, it returns only the very last entry. */
    @Nullable
    Entry next() throws IOException, InterruptedException {
        Entry entry = skip();
        if (entry == null) {
            entry = read();
        }
        if (entry != null) {
            position = entry.position();
            index(entry);
        }
        return entry;
    }

    private @Nullable Entry skip() throws IOException, InterruptedException {
        JournalPosition from = position;
        if (from == null || !Segment.endsAt(from)) {
            return null;
        }
        JournalPosition target = journal.index().skip(from, isSkippable);
        if (target == null) {
            return null;
        }
        unindexed = null;
        scan.close();
        scan = new JournalScan(broker, target.offset(), end, PREFETCH);
        Entry entry = read();
        if (entry == null || !entry.position().equals(target)) {
            // The broker has dropped these entries since, or was restored to an earlier state.
            journal.index().removeSegmentAfter(from);
            throw new IOException("the journal no longer has the entry at offset " + target.offset());
        }
        return entry;
    }

    private @Nullable Entry read() throws IOException, InterruptedException {
        Delivery next = scan.next();
        return next == null
                ? null
                : new Entry(new JournalEntry(JournalScan.offset(next), next.properties(), next.body()));
    }

    private void index(Entry entry) {
        if (unindexed != null) {
            unindexed.add(
                    entry.message().properties().getTimestamp(),
                    entry.parsed().map(Parsed::keys).orElse(null));
        }
        if (Segment.endsAt(entry.position())) {
            if (unindexed != null) {
                journal.index().add(unindexed.after(), unindexed.endingWith(entry.position()));
            }
            unindexed =
                    journal.index().hasSegmentAfter(entry.position()) ? null : new Segment.Builder(entry.position());
        }
    }

    @Override
    public void close() throws IOException {
        scan.close();
    }

    /** An entry, which is parsed at most once, and only if the index or the reader needs that. */
    final class Entry {

        private final JournalEntry message;
        private final JournalPosition position;
        private boolean isParsed;
        private Optional<Parsed> parsed = Optional.empty();

        private Entry(JournalEntry message) {
            this.message = message;
            this.position = Blocks.positionOf(message);
        }

        JournalEntry message() {
            return message;
        }

        JournalPosition position() {
            return position;
        }

        /** Returns its event if the selection matches it. */
        Optional<FeedEvent> event(Selection selection) {
            return parsed().filter(it -> selection.matches(it.keys())).flatMap(journal.events()::format);
        }

        private Optional<Parsed> parsed() {
            if (!isParsed) {
                parsed = journal.events().parse(message);
                isParsed = true;
            }
            return parsed;
        }
    }
}
