package dev.warren.edge.feed;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.warren.internal.journal.JournalPosition;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The segments of the journal that any reader of this instance has read. Readers fill it as they go, so it costs
 * nothing while there are none. Thread-safe.
 */
final class JournalIndex {

    /** A journal of 5 GB needs about 17 MB. Segments that do not fit are read again. */
    private static final int SHARE_OF_HEAP = 10;

    /** The key is the preceding entry with its id, so no segment of a replaced journal follows an entry of the new one. */
    private final Cache<JournalPosition, Segment> segments = Caffeine.newBuilder()
            .maximumWeight(Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP)
            .weigher((JournalPosition after, Segment segment) -> segment.bytes())
            .executor(Runnable::run)
            .build();

    boolean hasSegmentAfter(JournalPosition entry) {
        return segments.getIfPresent(entry) != null;
    }

    void add(JournalPosition after, Segment segment) {
        segments.put(after, segment);
    }

    void removeSegmentAfter(JournalPosition entry) {
        segments.invalidate(entry);
    }

    /** Returns the last entry of the skippable segments that directly follow an entry, or null if none does. */
    @Nullable
    JournalPosition skip(JournalPosition entry, Predicate<Segment> isSkippable) {
        JournalPosition reached = null;
        for (Segment next = segments.getIfPresent(entry);
                next != null && isSkippable.test(next);
                next = segments.getIfPresent(next.last())) {
            reached = next.last();
        }
        return reached;
    }
}
