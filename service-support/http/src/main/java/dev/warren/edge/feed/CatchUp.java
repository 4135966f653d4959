package dev.warren.edge.feed;

import dev.warren.edge.beans.ServiceHost;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.StartPosition.After;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Reads the journal for one reader whose position is older than the window, at that reader's pace. The reader closes
 * it on reaching the window. Thread-safe.
 */
final class CatchUp implements JournalListener, AutoCloseable {

    private static final int READ_AHEAD = 100;
    private static final int READY = 64;

    /** Counted from the first entry, because each turn first reads the ids before its position, which takes time. */
    private static final Duration TURN = Duration.ofSeconds(3);

    private static final long NOWHERE = Long.MIN_VALUE;

    private final FeedEvents events;
    private final Selection selection;
    private final JournalPosition from;
    private final Runnable wake;
    private final ArrayBlockingQueue<FeedEvent> ready = new ArrayBlockingQueue<>(READY);
    private final JournalReader journal;
    private volatile long since;
    private volatile @Nullable JournalPosition read;
    private volatile long reached = NOWHERE;
    private volatile boolean isReset;

    /** @param wake called when there is an event to send */
    CatchUp(ServiceHost host, FeedEvents events, Selection selection, JournalPosition from, Runnable wake) {
        this.events = events;
        this.selection = selection;
        this.from = from;
        this.wake = wake;
        this.journal = host.journal(new After(from), READ_AHEAD, this).start();
    }

    @Override
    public void accept(JournalEntry entry) throws InterruptedException {
        if (read == null) {
            since = System.nanoTime();
        }
        Optional<FeedEvent> event = events.of(entry).filter(selection);
        if (event.isPresent()) {
            ready.put(event.get());
            wake.run();
        }
        read = entry.mark();
        reached = entry.offset();
    }

    @Override
    public void caughtUp() {
        if (reached == NOWHERE) {
            reached = isReset ? -1 : from.offset();
        }
        wake.run();
    }

    @Override
    public void gap() {
        isReset = true;
    }

    /** Whether it began with the oldest retained entry, because the requested position is gone. */
    boolean isReset() {
        return isReset;
    }

    /** Returns null if no event is ready. */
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
        return journal.ended().isCompletedExceptionally();
    }

    @Override
    public void close() {
        journal.close();
    }
}
