package dev.warren.edge.feed;

import com.rabbitmq.client.Connection;
import dev.warren.edge.feed.IndexedScan.Entry;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.support.ProblemLog;
import dev.warren.internal.support.Supervisor;
import dev.warren.messaging.UnavailableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the journal for one reader whose position is older than the window, at that reader's pace. The reader closes
 * it on reaching the window. Thread-safe.
 */
final class CatchUp implements AutoCloseable {

    /** Precedes the oldest retained event if the position is gone. */
    private static final FeedEvent RESET = new FeedEvent(
            Blocks.START, new EventKeys("reset", null, null, null), Blocks.RESET.getBytes(StandardCharsets.UTF_8));

    private static final Logger log = LoggerFactory.getLogger(CatchUp.class);
    private static final ProblemLog problems = new ProblemLog(log);
    private static final int READY = 64;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Counted from the first entry, because each turn first reads the ids before its position, which takes time. */
    private static final Duration TURN = Duration.ofSeconds(3);

    private static final long NOWHERE = Long.MIN_VALUE;

    private final Journal journal;
    private final Selection selection;
    private final Runnable wake;
    private final ArrayBlockingQueue<FeedEvent> ready = new ArrayBlockingQueue<>(READY);
    private final SequencedSet<String> ids = new LinkedHashSet<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /** Null after a reset, until there is an entry. */
    private @Nullable JournalPosition from;

    private volatile long since;
    private volatile @Nullable JournalPosition read;
    private volatile long reached = NOWHERE;
    private volatile boolean isBroken;

    /** @param wake called when there is an event to send */
    CatchUp(Journal journal, Selection selection, JournalPosition from, Runnable wake) {
        this.journal = journal;
        this.selection = selection;
        this.from = from;
        this.wake = wake;
        thread = Supervisor.PROCESS.thread("feed-catch-up", this::isClosed, this::run);
    }

    CatchUp start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            do {
                advance();
            } while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            log.error("Could not read past events for a client of the live feed, which is being disconnected", e);
            isBroken = true;
        }
    }

    private void advance() throws InterruptedException {
        try {
            journal.read(broker -> {
                readToEnd(broker);
                return reached;
            });
            problems.ended("read", "Clients of the live feed get past events again");
        } catch (UnavailableException e) {
            if (!isClosed()) {
                problems.occurred("read", "Cannot read past events for the live feed and will retry: " + e.getCause());
            }
        }
    }

    private void readToEnd(Connection broker) throws IOException, InterruptedException {
        JournalPosition after = from;
        long end = Journal.end(broker, after == null || after.equals(Blocks.START) ? -1 : after.offset());
        if (after != null && (after.offset() > end || !readAfter(after, end, broker))) {
            reached = NOWHERE;
            add(RESET);
            ids.clear();
            from = null;
        }
        if (end < 0) {
            reached = end;
        } else if (from == null) {
            try (var scan = scan(broker, 0, end)) {
                readAll(scan);
            }
        }
        wake.run();
    }

    /** Returns false if the journal does not have the position. */
    private boolean readAfter(JournalPosition after, long end, Connection broker)
            throws IOException, InterruptedException {
        if (read == null) {
            readIdsUpTo(after.offset(), broker);
        }
        try (var scan = scan(broker, after.offset(), end)) {
            Entry first = scan.next();
            if (first == null || !first.position().equals(after)) {
                return false;
            }
            moveTo(after);
            readAll(scan);
            return true;
        }
    }

    /** The client has these events, so it must not get their duplicates. A skipped event can have none that it selects. */
    private void readIdsUpTo(long offset, Connection broker) throws IOException, InterruptedException {
        try (var scan = scan(broker, Math.max(0, offset - JournalReader.REMEMBERED), offset)) {
            for (Entry entry = scan.next(); entry != null && !isClosed(); entry = scan.next()) {
                isNew(entry);
            }
        }
    }

    private void readAll(IndexedScan scan) throws IOException, InterruptedException {
        for (Entry entry = scan.next(); entry != null && !isClosed(); entry = scan.next()) {
            pass(entry.position(), isNew(entry) ? entry.event(selection).orElse(null) : null);
        }
    }

    /** @param event null if the reader does not get the entry at this position */
    void pass(JournalPosition position, @Nullable FeedEvent event) throws InterruptedException {
        if (event != null) {
            add(event);
        }
        moveTo(position);
    }

    private IndexedScan scan(Connection broker, long start, long end) throws IOException {
        return new IndexedScan(journal, broker, start, end, segment -> segment.mayMatch(selection));
    }

    private boolean isNew(Entry entry) {
        boolean isNew = ids.add(String.valueOf(entry.position().id()));
        if (ids.size() > JournalReader.REMEMBERED + 1) {
            ids.removeFirst();
        }
        return isNew;
    }

    private void add(FeedEvent event) throws InterruptedException {
        ready.put(event);
        wake.run();
    }

    private void moveTo(JournalPosition position) {
        if (read == null) {
            since = System.nanoTime();
        }
        from = position;
        read = position;
        reached = position.offset();
    }

    /** Returns null if no event is ready. The control event {@code reset} has the position {@link Blocks#START}. */
    @Nullable
    FeedEvent poll() {
        return ready.poll();
    }

    /** Everything up to this offset was sent or is ready. */
    long reached() {
        return reached;
    }

    /** Returns the position from which to continue later. */
    @Nullable
    JournalPosition place(@Nullable JournalPosition given) {
        JournalPosition at = read;
        return at != null && ready.isEmpty() ? at : given;
    }

    /** Whether it has read for so long that another one may. */
    boolean hasHadItsTurn() {
        return read != null && System.nanoTime() - since > TURN.toNanos();
    }

    boolean isBroken() {
        return isBroken;
    }

    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }
}
