package dev.warren.edge.feed;

import dev.warren.edge.feed.Feed.CutOff;
import dev.warren.edge.security.Caller;
import dev.warren.internal.journal.JournalPosition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
 * One connection to the feed. It has no events of its own: it has a place in the {@link Window} and takes from there what its client has
 * room for. {@link #step} moves it on and is called by one thread; the client's side may be any.
 */
final class FeedReader {

    private static final int LOOK = 256;
    private static final long RETRY_MILLIS = 2_000;

    /** Another instance may have been ahead of this one. */
    private static final Duration AHEAD = Duration.ofSeconds(2);

    private static final Duration GOODBYE = Duration.ofSeconds(5);

    /** A client that was gone before it was answered never asks for anything. */
    private static final Duration ANSWERED = Duration.ofSeconds(20);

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

    private final Piece piece = new Piece();
    private @Nullable JournalPosition wanted;
    private boolean isPlaced;
    private long passed;
    private long lastRecent = -1;
    private int epoch;
    private @Nullable CatchUp catchUp;
    private boolean resetIsTold;
    private long tookAt = since;
    private long saidAt = since;
    private @Nullable CutOff cutOff;
    private long cutOffAt;

    /**
     * @param wanted where it was last; null for a newcomer
     * @param recent how many past events a newcomer receives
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
        // At once, wherever it begins: the server holds the answer's head back until something follows, and proxies
        // lose patience.
        piece.add(Blocks.hello(RETRY_MILLIS));
    }

    String caller() {
        return caller.name();
    }

    /** What the client is sent; to be subscribed to once. */
    Flux<byte[]> flux() {
        return Flux.create(
                created -> {
                    created.onRequest(n -> wake.run());
                    created.onDispose(() -> {
                        gone = true;
                        wake.run();
                    });
                    sink = created;
                    if (hasEnded) {
                        created.complete();
                    }
                },
                OverflowStrategy.BUFFER);
    }

    /** Completes once it is settled which events it will be given. */
    CompletableFuture<Void> placed() {
        return placed;
    }

    /**
     * Does whatever can be done now.
     *
     * @param epoch how often the journal was made anew
     * @param catchUps starts to read what the window has no more; nothing if too many do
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
        FluxSink<byte[]> taker = client != null && client.requestedFromDownstream() > 0 ? client : null;
        if (taker != null) {
            tookAt = now;
        }
        boolean isNew = cutOff == null;
        reason(window, epoch, now, taker != null).ifPresent(why -> cutOff(why, now));
        if (cutOff != null) {
            sayGoodbye(taker, now);
        } else if (taker != null) {
            send(taker, window, epoch, now);
        }
        return isNew ? Optional.ofNullable(cutOff) : Optional.empty();
    }

    private void place(
            Window window, int epoch, long now, BiFunction<Selection, JournalPosition, Optional<CatchUp>> catchUps) {
        this.epoch = epoch;
        boolean isAhead = wanted != null && !window.reaches(wanted.offset());
        if (wanted == null) {
            placeNewcomer(window);
        } else if (window.has(wanted)) {
            goOnFrom(wanted.offset(), window);
        } else if (!isAhead || now - since > AHEAD.toNanos()) {
            catchUps.apply(selection, wanted).ifPresent(started -> {
                catchUp = started;
                placed.complete(null);
            });
        }
    }

    private void placeNewcomer(Window window) {
        long end = window.last();
        List<FeedEvent> past = window.latest(recent, selection);
        if (!past.isEmpty()) {
            lastRecent = past.getLast().offset();
            goOnFrom(past.getFirst().offset() - 1, window);
            return;
        }
        goOnFrom(end, window);
        if (recent > 0) {
            piece.add(Blocks.LIVE);
        }
    }

    private void goOnFrom(long offset, Window window) {
        passed = offset;
        isPlaced = true;
        piece.add(heartbeat(window));
        placed.complete(null);
    }

    private String heartbeat(Window window) {
        JournalPosition mark = isPlaced ? window.markUpTo(passed) : null;
        if (isPlaced && passed < 0) {
            mark = Blocks.START;
        }
        return sendsPositions && mark != null ? Blocks.position(mark) : Blocks.heartbeat(mark);
    }

    private Optional<CutOff> reason(Window window, int epoch, long now, boolean takes) {
        if (cutOff != null) {
            return Optional.empty();
        }
        if (!clock.instant().isBefore(caller.until())) {
            return Optional.of(CutOff.TOKEN_EXPIRED);
        }
        if (now - since > settings.lifetime().toNanos()) {
            return Optional.of(CutOff.TIME_IS_UP);
        }
        boolean fellBehind = isPlaced && epoch == this.epoch && !window.covers(passed);
        boolean takesNothing =
                sink != null && !takes && now - tookAt > settings.patience().toNanos();
        if (fellBehind || takesNothing) {
            return Optional.of(CutOff.TOO_SLOW);
        }
        return catchUp != null && catchUp.isBroken() ? Optional.of(CutOff.STOPPING) : Optional.empty();
    }

    /** It is told as soon as it takes something, and the connection is closed if it does not. */
    void cutOff(CutOff why, long now) {
        if (cutOff == null) {
            cutOff = why;
            cutOffAt = now;
            placed.complete(null);
            piece.take();
            piece.add(Blocks.notice("closing", why.name(), why.detail()));
        }
    }

    private void sayGoodbye(@Nullable FluxSink<byte[]> taker, long now) {
        if (taker != null) {
            taker.next(piece.take());
            taker.complete();
            gone = true;
        } else if (now - cutOffAt > GOODBYE.toNanos()) {
            if (sink != null) {
                sink.error(
                        new IOException("The live feed client stopped reading and did not receive the closing event"));
            }
            gone = true;
        }
    }

    private void send(FluxSink<byte[]> taker, Window window, int epoch, long now) {
        if (isPlaced && epoch != this.epoch) {
            reset();
            passed = -1;
            this.epoch = epoch;
        }
        if (catchUp != null) {
            takeFromCatchUp(catchUp, window, epoch);
        }
        if (isPlaced) {
            takeFrom(window);
        }
        if (piece.isEmpty() && now - saidAt > settings.heartbeat().toNanos()) {
            piece.add(heartbeat(window));
        }
        if (!piece.isEmpty()) {
            taker.next(piece.take());
            saidAt = now;
        }
    }

    private void takeFrom(Window window) {
        while (!piece.isFull()) {
            var next = window.after(passed, LOOK);
            if (next.isEmpty()) {
                return;
            }
            for (FeedEvent event : next) {
                if (piece.isFull()) {
                    return;
                }
                passed = event.offset();
                if (selection.test(event)) {
                    piece.add(event.block());
                }
                if (passed == lastRecent) {
                    lastRecent = -1;
                    piece.add(Blocks.LIVE);
                }
            }
        }
    }

    /** The last events are taken after it was closed: what it had reached by then is ready or was given, and the window has the rest. */
    private void takeFromCatchUp(CatchUp from, Window window, int epoch) {
        if (from.isReset() && !resetIsTold) {
            reset();
            resetIsTold = true;
        }
        long reached = from.reached();
        boolean arrived = window.covers(reached);
        long given = reached;
        FeedEvent next = null;
        while (!piece.isFull() && (next = from.poll()) != null) {
            piece.add(next.block());
            given = Math.max(given, next.offset());
            wanted = next.mark();
        }
        if (arrived && next == null) {
            from.close();
            catchUp = null;
            this.epoch = epoch;
            goOnFrom(given, window);
        }
    }

    private void reset() {
        piece.add(Blocks.notice(
                "reset",
                "NOT_KEPT",
                "The event in Last-Event-ID is no longer retained. The feed"
                        + " continues from the oldest retained event"));
    }

    /** Whether the client has left, or was sent away, or never came. */
    boolean isGone() {
        return gone || sink == null && System.nanoTime() - since > ANSWERED.toNanos();
    }

    /** Whether it still needs a reader of its own. */
    boolean isCatchingUp() {
        return catchUp != null;
    }

    /** Whether it still needs a reader of its own, and has had one for long. */
    boolean hasHadItsTurn() {
        return catchUp != null && catchUp.hasHadItsTurn();
    }

    /** Lets another one have a reader of its own, and goes on later where it is now. */
    void giveWay() {
        if (catchUp != null) {
            wanted = catchUp.place(wanted);
            resetIsTold = false;
            catchUp.close();
            catchUp = null;
        }
    }

    /** Gives everything back. */
    void end() {
        giveWay();
        placed.complete(null);
        hasEnded = true;
        if (sink != null) {
            sink.complete();
        }
    }

    /** What a reader is sent next. Not thread-safe. */
    private static final class Piece {

        /** Sent at once. With what the connection buffers, all that a slow reader costs. */
        private static final int FULL = 16 * 1024;

        private ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        void add(byte[] block) {
            bytes.writeBytes(block);
        }

        void add(String text) {
            add(text.getBytes(StandardCharsets.UTF_8));
        }

        boolean isEmpty() {
            return bytes.size() == 0;
        }

        boolean isFull() {
            return bytes.size() >= FULL;
        }

        /** Begins anew. A buffer that was kept would stay as large as the largest event was, for each of a thousand readers. */
        byte[] take() {
            byte[] taken = bytes.toByteArray();
            bytes = new ByteArrayOutputStream();
            return taken;
        }
    }
}
