package dev.warren.edge.feed;

import dev.warren.edge.feed.Feed.CutOff;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.journal.JournalEntry;
import dev.warren.internal.journal.JournalListener;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.internal.journal.JournalReader;
import dev.warren.internal.journal.StartPosition.Tail;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the journal once for all readers. One thread visits each reader in turn and sends what it has room for, so
 * batches grow with the load.
 */
final class FanOut {

    private static final Logger log = LoggerFactory.getLogger(FanOut.class);
    private static final Duration TICK = Duration.ofMillis(250);

    /** The entries that are read first, so that a client that reconnects finds its position in the window. */
    private static final int TAIL = 2_000;

    private static final int READ_AHEAD = 500;

    /** Each has a connection to the broker; the others wait for their turn. */
    private static final int CATCH_UPS = 4;

    private final Journal journal;
    private final FeedSettings settings;
    private final MeterRegistry meters;
    private final Tracing tracing;
    private final Feed feed;
    private final Window window;
    private final Semaphore work = new Semaphore(0);
    private final ConcurrentLinkedQueue<FeedReader> arriving = new ConcurrentLinkedQueue<>();
    private final List<FeedReader> present = new ArrayList<>();
    private boolean isCatchUpWanted;
    private volatile boolean isLive;
    private volatile boolean stopping;
    private volatile int epoch;
    private volatile @Nullable JournalReader reading;

    FanOut(Journal journal, FeedSettings settings, MeterRegistry meters, Tracing tracing, Feed feed) {
        this.journal = journal;
        this.settings = settings;
        this.meters = meters;
        this.tracing = tracing;
        this.feed = feed;
        this.window = new Window(settings.memory());
    }

    void start() {
        Thread.ofPlatform().name("feed").daemon().start(this::run);
    }

    void add(FeedReader reader) {
        arriving.add(reader);
        wake();
    }

    void wake() {
        work.release();
    }

    void stop() {
        stopping = true;
        wake();
    }

    /** Why the journal is not read now, or null if it is. */
    @Nullable
    String problem() {
        JournalReader tail = reading;
        return tail == null ? "not reading yet" : tail.problem();
    }

    static Counter cutOffs(MeterRegistry meters, CutOff why) {
        return Counter.builder("warren.feed.cut.off")
                .tag("why", why.name().toLowerCase(Locale.ROOT))
                .description("Live feed clients that the server disconnected")
                .register(meters);
    }

    private void run() {
        try (var tail = journal.host()
                .journal(new Tail(TAIL), READ_AHEAD, new IntoWindow())
                .start()) {
            reading = tail;
            long busyAt = System.nanoTime();
            while (!isFinished(tail, busyAt)) {
                if (work.tryAcquire(TICK.toMillis(), TimeUnit.MILLISECONDS)) {
                    work.drainPermits();
                }
                visitReaders();
                if (!present.isEmpty()) {
                    busyAt = System.nanoTime();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            log.error("The live feed failed; its clients are being disconnected", e);
            feed.releaseFanOut(true);
        }
        present.forEach(this::leave);
        arriving.forEach(this::leave);
    }

    private boolean isFinished(JournalReader tail, long busyAt) {
        if (tail.ended().isDone()) {
            tail.ended().join();
        }
        boolean isIdle = present.isEmpty() && arriving.isEmpty();
        return isIdle
                && (stopping || System.nanoTime() - busyAt > settings.linger().toNanos())
                && feed.releaseFanOut(false);
    }

    private void visitReaders() {
        for (FeedReader next = arriving.poll(); next != null; next = arriving.poll()) {
            present.add(next);
        }
        int now = epoch;
        present.removeIf(reader -> {
            if (stopping) {
                reader.cutOff(CutOff.STOPPING, System.nanoTime());
            }
            reader.step(window, isLive, now, this::catchUp)
                    .ifPresent(why -> cutOffs(meters, why).increment());
            if (reader.isGone()) {
                leave(reader);
                return true;
            }
            return false;
        });
        if (isCatchUpWanted) {
            isCatchUpWanted = false;
            present.stream().filter(FeedReader::hasHadItsTurn).findFirst().ifPresent(this::moveToEnd);
        }
    }

    /** Otherwise a few slow readers would keep all others from catching up. */
    private void moveToEnd(FeedReader reader) {
        reader.yieldCatchUp();
        present.remove(reader);
        present.add(reader);
        wake();
    }

    private void leave(FeedReader reader) {
        reader.end();
        feed.left(reader);
    }

    private Optional<CatchUp> catchUp(Selection selection, JournalPosition from) {
        boolean isFree = present.stream().filter(FeedReader::isCatchingUp).count() < CATCH_UPS;
        isCatchUpWanted |= !isFree;
        return isFree ? Optional.of(new CatchUp(journal, selection, from, this::wake).start()) : Optional.empty();
    }

    /** On the journal's thread. */
    private final class IntoWindow implements JournalListener {

        @Override
        public void accept(JournalEntry entry) {
            if (isLive) {
                tracing.reading(Definitions.JOURNAL, entry.properties(), entry.body())
                        .end();
            }
            journal.events().of(entry).ifPresentOrElse(window::add, () -> window.pass(entry.offset()));
            wake();
        }

        @Override
        public void caughtUp() {
            if (window.last() < 0) {
                window.begin(-1);
            }
            isLive = true;
            wake();
        }

        @Override
        public void gap() {
            window.begin(-1);
            epoch++;
            wake();
        }
    }
}
