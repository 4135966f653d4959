package dev.warren.edge.feed;

import dev.warren.edge.beans.ServiceHost;
import dev.warren.edge.feed.Feed.Excerpt;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.StartPosition;
import dev.warren.messaging.UnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads the parts of the journal around some times, once. */
final class JournalExcerpt {

    /** Covers the timestamps' resolution of one second, and a small difference between clocks. */
    private static final Duration BEFORE = Duration.ofSeconds(2);

    private static final Duration AFTER = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MOST_ENTRIES = 100_000;
    private static final int MOST_EVENTS = 200;
    private static final int PREFETCH = 500;

    /** A period ends after this many later entries in a row, because one publisher's clock may be wrong. */
    private static final int LATER_ENTRIES = 10;

    private record Period(Instant from, Instant to) {}

    private final ServiceHost host;
    private final FeedEvents events;
    private final Selection selection;
    private final Map<String, FeedEvent> found = new LinkedHashMap<>();
    private int entries;

    JournalExcerpt(ServiceHost host, FeedEvents events, Selection selection) {
        this.host = host;
        this.events = events;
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
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        boolean isComplete = true;
        for (Period period : around(times)) {
            isComplete = isComplete && read(period, deadline);
        }
        synchronized (this) {
            return new Excerpt(
                    found.values().stream().map(it -> Blocks.data(it.block())).toList(), isComplete);
        }
    }

    /** Returns whether the whole period was read. */
    private boolean read(Period period, long deadline) throws InterruptedException {
        var reading = new Reading(period.to());
        try (var journal = host.journal(new StartPosition.Since(period.from()), PREFETCH, reading)
                .start()) {
            try {
                return reading.done.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException | ExecutionException e) {
                if (journal.problem() != null) {
                    throw new UnavailableException("the journal cannot be read at the moment", TIMEOUT, e);
                }
                return false;
            }
        }
    }

    /** Returns false once a limit is reached. */
    private synchronized boolean add(JournalEntry entry) {
        events.of(entry)
                .filter(selection)
                .ifPresent(it -> found.putIfAbsent(it.mark().id(), it));
        return ++entries < MOST_ENTRIES && found.size() < MOST_EVENTS;
    }

    private final class Reading implements JournalListener {

        final CompletableFuture<Boolean> done = new CompletableFuture<>();
        private final Instant end;
        private int later;

        Reading(Instant end) {
            this.end = end;
        }

        @Override
        public void accept(JournalEntry entry) {
            if (done.isDone()) {
                return;
            }
            Date time = entry.properties().getTimestamp();
            if (time != null) {
                later = time.toInstant().isAfter(end) ? later + 1 : 0;
            }
            if (!add(entry)) {
                done.complete(false);
            } else if (later == LATER_ENTRIES) {
                done.complete(true);
            }
        }

        @Override
        public void caughtUp() {
            done.complete(true);
        }
    }
}
