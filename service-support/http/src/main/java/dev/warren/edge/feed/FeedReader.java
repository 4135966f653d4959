package dev.warren.edge.feed;

import dev.warren.edge.feed.Feed.CutOff;
import dev.warren.edge.security.Caller;
import dev.warren.internal.journal.JournalPosition;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.FluxSink.OverflowStrategy;

/**
 * One connection to the feed. It has only a position in the shared {@link Window}, from which it takes what its client
 * has room for. One thread calls {@link #step}; the client's signals may come from any thread.
 */
final class FeedReader {

    private static final int BATCH_SIZE = 64;
    private static final long RETRY_MILLIS = 2_000;

    /** Another instance may have been ahead of this one. */
    private static final Duration MAX_LAG = Duration.ofSeconds(2);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** A client that disconnects before the response never subscribes. */
    private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofSeconds(20);

    private final Caller caller;
    private final Selection selection;
    private final int recent;
    private final boolean sendsPositions;
    private final InstantSource clock;
    private final FeedSettings settings;
    private final Runnable wake;
    private final long since = System.nanoTime();
    private final CompletableFuture<Void> placed = new CompletableFuture<>();
    private volatile @Nullable FluxSink<byte[]> sink;
    private volatile boolean gone;
    private volatile boolean hasEnded;

    private final Chunks chunk = new Chunks();
    private @Nullable JournalPosition wanted;
    private boolean isPlaced;
    private long passed;
    private long lastRecent = -1;
    private int epoch;
    private @Nullable CatchUp catchUp;
    private long readAt = since;
    private long sentAt = since;
    private @Nullable CutOff cutOff;
    private long cutOffAt;

    /**
     * @param wanted the position to resume from; null for a new client
     * @param recent how many past events a new client receives
     * @param sendsPositions whether a heartbeat with an id is sent as the control event {@code position}
     * @param clock by which the caller's token expires
     * @param wake called when there may be something to do
     */
    FeedReader(
            Caller caller,
            Selection selection,
            @Nullable JournalPosition wanted,
            int recent,
            boolean sendsPositions,
            InstantSource clock,
            FeedSettings settings,
            Runnable wake) {
        this.caller = caller;
        this.selection = selection;
        this.wanted = wanted;
        this.recent = recent;
        this.sendsPositions = sendsPositions;
        this.clock = clock;
        this.settings = settings;
        this.wake = wake;
        // The server sends the response's headers only with the first data, and proxies time out without them.
        chunk.add(Blocks.hello(RETRY_MILLIS));
    }

    String caller() {
        return caller.name();
    }

    /** The response body. Subscribe only once. */
    Flux<byte[]> flux() {
        return Flux.create(
                created -> {
                    // First, because onRequest reports the initial demand at once, and its step must find the sink.
                    sink = created;
                    created.onRequest(n -> wake.run());
                    created.onDispose(() -> {
                        gone = true;
                        wake.run();
                    });
                    if (hasEnded) {
                        created.complete();
                    }
                },
                OverflowStrategy.BUFFER);
    }

    /** Completes when the reader's start position is known. */
    CompletableFuture<Void> placed() {
        return placed;
    }

    /**
     * Does whatever can be done now.
     *
     * @param epoch how often the journal has been replaced
     * @param catchUps starts to read events that are older than the window; empty if too many readers do that
     * @return why it was cut off now, if it was
     */
    Optional<CutOff> step(
            Window window,
            boolean isLive,
            int epoch,
            BiFunction<Selection, JournalPosition, Optional<CatchUp>> catchUps) {
        long now = System.nanoTime();
        if (!isPlaced && catchUp == null && isLive) {
            place(window, epoch, now, catchUps);
        }
        FluxSink<byte[]> client = sink;
        FluxSink<byte[]> ready = client != null && client.requestedFromDownstream() > 0 ? client : null;
        if (ready != null) {
            readAt = now;
        }
        boolean isNew = cutOff == null;
        reason(window, epoch, now, ready != null).ifPresent(why -> cutOff(why, now));
        if (cutOff != null) {
            sendClosing(ready, now);
        } else if (ready != null) {
            send(ready, window, epoch, now);
        }
        return isNew ? Optional.ofNullable(cutOff) : Optional.empty();
    }

    private void place(
            Window window, int epoch, long now, BiFunction<Selection, JournalPosition, Optional<CatchUp>> catchUps) {
        this.epoch = epoch;
        boolean isAhead = wanted != null && wanted.offset() > window.last();
        if (wanted == null) {
            placeNewClient(window);
        } else if (window.has(wanted)) {
            continueFrom(wanted.offset(), window);
        } else if (!isAhead || now - since > MAX_LAG.toNanos()) {
            catchUps.apply(selection, wanted).ifPresent(started -> {
                catchUp = started;
                placed.complete(null);
            });
        }
    }

    private void placeNewClient(Window window) {
        long end = window.last();
        List<FeedEvent> past = window.latest(recent, selection);
        if (!past.isEmpty()) {
            lastRecent = past.getLast().offset();
            continueFrom(past.getFirst().offset() - 1, window);
            return;
        }
        continueFrom(end, window);
        if (recent > 0) {
            chunk.add(Blocks.LIVE);
        }
    }

    private void continueFrom(long offset, Window window) {
        passed = offset;
        isPlaced = true;
        chunk.add(heartbeat(window));
        placed.complete(null);
    }

    private String heartbeat(Window window) {
        JournalPosition mark = isPlaced ? window.markUpTo(passed) : null;
        if (isPlaced && passed < 0) {
            mark = Blocks.START;
        }
        return sendsPositions && mark != null ? Blocks.position(mark) : Blocks.heartbeat(mark);
    }

    private Optional<CutOff> reason(Window window, int epoch, long now, boolean isReading) {
        if (!clock.instant().isBefore(caller.until())) {
            return Optional.of(CutOff.TOKEN_EXPIRED);
        }
        if (now - since > settings.lifetime().toNanos()) {
            return Optional.of(CutOff.TIME_IS_UP);
        }
        boolean fellBehind = isPlaced && epoch == this.epoch && !window.covers(passed);
        boolean isStalled =
                sink != null && !isReading && now - readAt > settings.patience().toNanos();
        if (fellBehind || isStalled) {
            return Optional.of(CutOff.TOO_SLOW);
        }
        return catchUp != null && catchUp.isBroken() ? Optional.of(CutOff.STOPPING) : Optional.empty();
    }

    /** Sends {@code closing} as soon as the client reads, and aborts the connection if it does not. */
    void cutOff(CutOff why, long now) {
        if (cutOff == null) {
            cutOff = why;
            cutOffAt = now;
            placed.complete(null);
            chunk.clear();
            chunk.add(Blocks.notice("closing", why.name(), why.detail()));
        }
    }

    private void sendClosing(@Nullable FluxSink<byte[]> ready, long now) {
        if (ready != null) {
            ready.next(chunk.take());
            ready.complete();
            gone = true;
        } else if (now - cutOffAt > CLOSE_TIMEOUT.toNanos()) {
            if (sink != null) {
                sink.error(
                        new IOException("The live feed client stopped reading and did not receive the closing event"));
            }
            gone = true;
        }
    }

    private void send(FluxSink<byte[]> ready, Window window, int epoch, long now) {
        if (isPlaced && epoch != this.epoch) {
            chunk.add(Blocks.RESET);
            passed = -1;
            this.epoch = epoch;
        }
        if (catchUp != null && epoch != this.epoch) {
            // Its offsets may be those of the replaced journal. The next catch-up checks the position.
            yieldCatchUp();
        }
        if (catchUp != null) {
            takeFromCatchUp(catchUp, window);
        }
        if (isPlaced) {
            takeFrom(window);
        }
        if (chunk.isEmpty() && now - sentAt > settings.heartbeat().toNanos()) {
            chunk.add(heartbeat(window));
        }
        if (!chunk.isEmpty()) {
            ready.next(chunk.take());
            sentAt = now;
        }
    }

    private void takeFrom(Window window) {
        while (!chunk.isFull()) {
            var next = window.after(passed, BATCH_SIZE);
            if (next.isEmpty()) {
                return;
            }
            for (FeedEvent event : next) {
                if (chunk.isFull()) {
                    return;
                }
                passed = event.offset();
                if (selection.test(event)) {
                    chunk.add(event.block());
                }
                if (passed == lastRecent) {
                    lastRecent = -1;
                    chunk.add(Blocks.LIVE);
                }
            }
        }
    }

    /** Switches to the window when the catch-up's queue is empty and the window has all later events. */
    private void takeFromCatchUp(CatchUp from, Window window) {
        long reached = from.reached();
        boolean arrived = window.covers(reached);
        long sent = reached;
        FeedEvent next;
        while (!chunk.isFull() && (next = from.poll()) != null) {
            chunk.add(next.block());
            if (next.mark().equals(Blocks.START)) {
                // A reset, so the offset that was reached may be from before it.
                wake.run();
                return;
            }
            sent = Math.max(sent, next.offset());
            wanted = next.mark();
        }
        // Only a chunk with room shows that the queue is empty. A large event can keep it full between two steps.
        if (arrived && !chunk.isFull()) {
            from.close();
            catchUp = null;
            continueFrom(sent, window);
        }
    }

    /** Whether the client has left, was disconnected, or never subscribed. */
    boolean isGone() {
        return gone || sink == null && System.nanoTime() - since > SUBSCRIBE_TIMEOUT.toNanos();
    }

    boolean isCatchingUp() {
        return catchUp != null;
    }

    boolean hasHadItsTurn() {
        return catchUp != null && catchUp.hasHadItsTurn();
    }

    /** Ends the catch-up so that another reader can start one. This reader continues later from its position. */
    void yieldCatchUp() {
        if (catchUp != null) {
            wanted = catchUp.place(wanted);
            catchUp.close();
            catchUp = null;
        }
    }

    void end() {
        yieldCatchUp();
        placed.complete(null);
        hasEnded = true;
        if (sink != null) {
            sink.complete();
        }
    }
}
