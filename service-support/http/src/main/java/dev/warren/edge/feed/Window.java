package dev.warren.edge.feed;

import dev.warren.internal.journal.JournalPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The latest events of the journal, up to a number of bytes, in order and without a gap. Thread-safe. */
final class Window {

    private final int maxBytes;
    private final ArrayList<FeedEvent> events = new ArrayList<>();
    private long before = Long.MAX_VALUE;
    private long last = -1;
    private long bytes;

    /** An event that is larger than {@code maxBytes} is kept alone. */
    Window(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Empties the window, which then receives every entry after this offset. */
    synchronized void begin(long offset) {
        events.clear();
        bytes = 0;
        before = offset;
        last = offset;
    }

    /** Records an entry that is not an event. */
    synchronized void pass(long offset) {
        before = Math.min(before, offset - 1);
        last = offset;
    }

    synchronized void add(FeedEvent event) {
        pass(event.offset());
        events.add(event);
        bytes += event.block().length;
        if (bytes > maxBytes && events.size() > 1) {
            evict();
        }
    }

    /** Evicts an eighth at once, because shifting the rest costs the same for one event as for many. */
    private void evict() {
        int evicted = 0;
        while (evicted < events.size() - 1 && bytes > maxBytes - maxBytes / 8) {
            bytes -= events.get(evicted++).block().length;
        }
        before = events.get(evicted - 1).offset();
        events.subList(0, evicted).clear();
    }

    /** Whether the window has every event after this offset. */
    synchronized boolean covers(long offset) {
        return offset >= before;
    }

    synchronized boolean has(JournalPosition mark) {
        int index = firstAfter(mark.offset() - 1);
        return index < events.size() && events.get(index).mark().equals(mark);
    }

    /** The offset of the last entry that was read. */
    synchronized long last() {
        return last;
    }

    /** Returns the latest event up to this offset, or null if there is none or the window has not read that far. */
    synchronized @Nullable JournalPosition markUpTo(long offset) {
        int index = firstAfter(offset) - 1;
        return index < 0 || offset > last ? null : events.get(index).mark();
    }

    /** Returns the next events after this offset, or none if one of them was evicted, so that a reader cannot skip it. */
    synchronized List<FeedEvent> after(long offset, int limit) {
        if (!covers(offset)) {
            return List.of();
        }
        int from = firstAfter(offset);
        return List.copyOf(events.subList(from, Math.min(events.size(), from + limit)));
    }

    /** Returns the latest events that match, at most {@code count}, oldest first. */
    synchronized List<FeedEvent> latest(int count, Predicate<FeedEvent> matches) {
        return events.reversed().stream().filter(matches).limit(count).toList().reversed();
    }

    private int firstAfter(long offset) {
        int low = 0;
        int high = events.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (events.get(middle).offset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
