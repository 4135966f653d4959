package dev.warren.edge.feed;

import dev.warren.internal.journal.JournalPosition;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Summarizes consecutive entries of the journal, so that a reader that selects none of them can skip them. Immutable. */
final class Segment {

    private static final int ENTRIES = 500;

    /** With the key and the entry of the cache that holds it. */
    private static final int BASE_BYTES = 400;

    private final JournalPosition last;
    private final Instant latest;
    private final List<String> types;

    /** The sorted hash codes of all subjects, orders and owners. A collision costs only a needless read. */
    private final int[] ids;

    private Segment(JournalPosition last, Builder content) {
        this.last = last;
        latest = content.latest;
        types = content.types.stream().map(String::intern).toList();
        ids = content.ids.stream().mapToInt(Integer::intValue).sorted().toArray();
    }

    /** Whether a segment ends with this entry. All readers agree on that, wherever they began. */
    static boolean endsAt(JournalPosition entry) {
        return entry.offset() % ENTRIES == 0;
    }

    JournalPosition last() {
        return last;
    }

    /** Returns the latest timestamp of its entries. */
    Instant latest() {
        return latest;
    }

    /** Returns false only if the selection matches none of its events. */
    boolean mayMatch(Selection selection) {
        return mayHave(selection.owner())
                && mayHave(selection.order())
                && mayHave(selection.subject())
                && types.stream().anyMatch(selection::includesType);
    }

    private boolean mayHave(Optional<UUID> id) {
        return id.isEmpty() || Arrays.binarySearch(ids, id.get().toString().hashCode()) >= 0;
    }

    int bytes() {
        return BASE_BYTES + Integer.BYTES * (ids.length + types.size());
    }

    /** Not thread-safe. */
    static final class Builder {

        private final JournalPosition after;
        private final Set<String> types = new HashSet<>();
        private final Set<Integer> ids = new HashSet<>();
        private Instant latest = Instant.MIN;

        /** @param after the entry that precedes the segment */
        Builder(JournalPosition after) {
            this.after = after;
        }

        JournalPosition after() {
            return after;
        }

        /** @param event null for an entry that is not an event */
        void add(@Nullable Date timestamp, @Nullable EventKeys event) {
            if (timestamp != null && timestamp.toInstant().isAfter(latest)) {
                latest = timestamp.toInstant();
            }
            if (event != null) {
                types.add(event.type());
                Stream.<Object>of(event.subject(), event.order(), event.owner())
                        .forEach(id -> ids.add(String.valueOf(id).hashCode()));
            }
        }

        Segment endingWith(JournalPosition last) {
            return new Segment(last, this);
        }
    }
}
