package dev.warren.edge.feed;

import com.rabbitmq.client.Connection;
import dev.warren.edge.feed.Feed.Excerpt;
import dev.warren.edge.feed.IndexedScan.Entry;
import dev.warren.internal.journal.JournalScan;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reads the parts of the journal around some times, once. */
final class JournalExcerpt {

    /** Covers the timestamps' resolution of one second, and a small difference between clocks. */
    private static final Duration BEFORE = Duration.ofSeconds(2);

    private static final Duration AFTER = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MOST_ENTRIES = 100_000;
    private static final int MOST_EVENTS = 200;

    /** A period ends after this many later entries in a row, because one publisher's clock may be wrong. */
    private static final int LATER_ENTRIES = 10;

    private record Period(Instant from, Instant to) {}

    private final Journal journal;
    private final Selection selection;
    private final Map<String, FeedEvent> found = new LinkedHashMap<>();
    private final long deadline = System.nanoTime() + TIMEOUT.toNanos();
    private int entries;

    JournalExcerpt(Journal journal, Selection selection) {
        this.journal = journal;
        this.selection = selection;
    }

    /** Returns the periods around the times, in order and without overlaps. */
    private static List<Period> around(Collection<Instant> times) {
        var periods = new ArrayList<Period>();
        for (Instant time : times.stream().sorted().toList()) {
            Instant from = time.minus(BEFORE);
            if (!periods.isEmpty() && !periods.getLast().to().isBefore(from)) {
                from = periods.removeLast().from();
            }
            periods.add(new Period(from, time.plus(AFTER)));
        }
        return periods;
    }

    Excerpt read(Collection<Instant> times) throws InterruptedException {
        boolean isComplete = journal.read(broker -> read(around(times), broker));
        return new Excerpt(
                found.values().stream().map(it -> Blocks.data(it.block())).toList(), isComplete);
    }

    /** Returns false if a limit ended the reading. */
    private boolean read(List<Period> periods, Connection broker) throws IOException, InterruptedException {
        long end = JournalScan.end(broker);
        long reached = -1;
        for (Period period : periods) {
            if (reached < end && !isAtLimit()) {
                reached = read(period, broker, end);
            }
        }
        return !isAtLimit();
    }

    /** Returns the offset at which the period ended. */
    private long read(Period period, Connection broker, long end) throws IOException, InterruptedException {
        // The broker does not understand a time before 1970.
        Object start = period.from().isAfter(Instant.EPOCH) ? period.from() : 0L;
        Predicate<Segment> isNeeded =
                it -> it.mayMatch(selection) || it.latest().isAfter(period.to());
        try (var scan = new IndexedScan(journal, broker, start, end, isNeeded)) {
            int later = 0;
            for (Entry entry = scan.next(); entry != null; entry = scan.next()) {
                entries++;
                entry.event(selection)
                        .ifPresent(it -> found.putIfAbsent(it.mark().id(), it));
                Date time = entry.message().properties().getTimestamp();
                if (time != null) {
                    later = time.toInstant().isAfter(period.to()) ? later + 1 : 0;
                }
                if (later == LATER_ENTRIES || isAtLimit()) {
                    return entry.position().offset();
                }
            }
            return end;
        }
    }

    private boolean isAtLimit() {
        return entries >= MOST_ENTRIES || found.size() >= MOST_EVENTS || System.nanoTime() - deadline > 0;
    }
}
