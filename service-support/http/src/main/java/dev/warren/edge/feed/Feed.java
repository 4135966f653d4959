package dev.warren.edge.feed;

import dev.warren.edge.beans.ServiceHost;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.messaging.UnavailableException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.health.HealthStatus;
import io.micronaut.http.HttpStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import io.micronaut.runtime.graceful.GracefulShutdownCapable;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/**
 * The live feed of this instance: one consumer of the journal for all readers, and none while there are no readers. Thread-safe; nothing
 * here blocks.
 */
@Singleton
@Requires(beans = {ServiceHost.class, Owners.class, SelectionCheck.class})
public final class Feed implements GracefulShutdownCapable {

    /** The size of what a reader is sent at a time, unless one event is larger. A reader that stops holds two or three. */
    public static final int CHUNK_BYTES = 4 * 1024;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    /** While the broker is unavailable, a client gets its response after this time, and waits for events. */
    private static final Duration PLACED = Duration.ofSeconds(5);

    private final Journal journal;
    private final SelectionCheck check;
    private final FeedSettings settings;
    private final MeterRegistry meters;
    private final Tracing tracing;
    private final Clock clock;
    private final Map<String, Integer> readersOf = new HashMap<>();
    private final CompletableFuture<Void> empty = new CompletableFuture<>();

    /** With the ten seconds of a read, the wait stays below the live page's timeout. */
    private final ExcerptPermits excerpts = new ExcerptPermits(Duration.ofSeconds(4));

    private int readers;
    private boolean stopping;
    private @Nullable FanOut fanOut;

    Feed(
            ServiceHost host,
            Owners owners,
            SelectionCheck check,
            FeedSettings settings,
            MeterRegistry meters,
            Tracing tracing,
            Clock clock) {
        this.journal = new Journal(host, new FeedEvents(owners), new JournalIndex());
        this.check = check;
        this.settings = settings;
        this.meters = meters;
        this.tracing = tracing;
        this.clock = clock;
        Gauge.builder("warren.feed.readers", this, Feed::readers)
                .description("Connections to the live feed")
                .register(meters);
        for (CutOff why : CutOff.values()) {
            FanOut.cutOffs(meters, why);
        }
    }

    synchronized int readers() {
        return readers;
    }

    /** How the journal is being read, in words. */
    synchronized String journal() {
        if (fanOut == null) {
            return "not read: no clients are connected";
        }
        String trouble = fanOut.problem();
        return trouble == null ? "read" : "not read: " + trouble;
    }

    /**
     * Starts to send events to a client.
     *
     * @param lastEventId the id of the last event that the client received; null for only new events
     * @param recent how many of the latest events in memory a client without {@code lastEventId} receives first. Unless
     *     it is 0, the control event {@code live} follows them.
     * @param positions whether to send the control event {@code position} at the start and as each heartbeat
     * @return whole server-sent events, in arrays that must not be modified, once the start position is known, or after five seconds. It fails with a
     *     {@link ProblemException} (429 {@code TOO_MANY_READERS}, 400 {@code INVALID_VALUE}), or with an
     *     {@link UnavailableException} if this instance has too many readers, or stops
     */
    public CompletionStage<Flux<byte[]>> open(
            Caller caller, Selection selection, @Nullable String lastEventId, int recent, boolean positions) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            JournalPosition wanted =
                                    lastEventId == null ? null : Blocks.mark("Last-Event-ID", lastEventId);
                            check.requireMatchable(selection);
                            return enter(caller, selection, wanted, recent, positions);
                        },
                        Thread::startVirtualThread)
                .thenCompose(reader -> reader.placed()
                        .copy()
                        .completeOnTimeout(null, PLACED.toMillis(), TimeUnit.MILLISECONDS)
                        .thenApply(settled -> reader.flux()));
    }

    /**
     * Events from the journal.
     *
     * @param events CloudEvents in structured JSON, as the feed sends them
     * @param complete false if a limit of time or size ended the reading
     */
    @Introspected
    public record Excerpt(List<String> events, boolean complete) {}

    /**
     * Returns the selected events that were published within seconds of any of the times. Unlike the other methods,
     * it blocks: up to four seconds for its turn, and ten for the reading unless the broker falls silent.
     *
     * @throws UnavailableException if the journal cannot be read, or too many excerpts are being read
     */
    public Excerpt around(Collection<Instant> times, Selection selection) throws InterruptedException {
        return excerpts.run(selection.owner().isPresent(), () -> new JournalExcerpt(journal, selection).read(times));
    }

    /**
     * Returns the selected events that follow a position. Blocks as {@link #around} does.
     *
     * @param after the id of an event of the feed or the position of a page; null for the oldest retained event
     * @throws ProblemException 410 {@code POSITION_NOT_RETAINED}, 400 {@code INVALID_VALUE}
     * @throws UnavailableException if the journal cannot be read, or has too many readers
     */
    public EventPage page(@Nullable String after, Selection selection, int limit) throws InterruptedException {
        JournalPosition mark = after == null ? null : Blocks.mark("after", after);
        check.requireMatchable(selection);
        var reader = new PageReader(journal, selection, limit);
        return excerpts.run(selection.owner().isPresent(), () -> reader.read(mark));
    }

    private synchronized FeedReader enter(
            Caller caller, Selection selection, @Nullable JournalPosition wanted, int recent, boolean positions) {
        if (stopping || readers >= settings.readers()) {
            throw new UnavailableException(
                    stopping
                            ? "the service is shutting down"
                            : "the live feed has reached its limit of %s clients".formatted(readers),
                    RETRY_AFTER,
                    null);
        }
        if (caller != Caller.ANYBODY && readersOf.getOrDefault(caller.name(), 0) >= settings.readersEach()) {
            throw new ProblemException(
                    HttpStatus.TOO_MANY_REQUESTS,
                    "TOO_MANY_READERS",
                    "%s has reached the limit of %s connections to the live feed. Close a connection first"
                            .formatted(caller.name(), settings.readersEach()));
        }
        if (fanOut == null) {
            fanOut = new FanOut(journal, settings, meters, tracing, this);
            fanOut.start();
        }
        var reader = new FeedReader(caller, selection, wanted, recent, positions, clock, settings, fanOut::wake);
        readers++;
        readersOf.merge(caller.name(), 1, Integer::sum);
        fanOut.add(reader);
        return reader;
    }

    synchronized void left(FeedReader reader) {
        readers--;
        readersOf.computeIfPresent(reader.caller(), (caller, count) -> count == 1 ? null : count - 1);
        if (stopping && readers == 0) {
            empty.complete(null);
        }
    }

    /** Returns whether an idle or failed fan-out may end. The next reader then starts a new one. */
    synchronized boolean releaseFanOut(boolean failed) {
        if (readers > 0 && !failed) {
            return false;
        }
        fanOut = null;
        return true;
    }

    /** Disconnects all readers, and completes when they are gone. */
    @Override
    public synchronized CompletionStage<?> shutdownGracefully() {
        close();
        if (readers == 0) {
            empty.complete(null);
        }
        return empty;
    }

    @PreDestroy
    synchronized void close() {
        stopping = true;
        if (fanOut != null) {
            fanOut.stop();
        }
    }

    /** Always up, because an unavailable journal only makes the readers wait. */
    @Singleton
    @Requires(beans = Feed.class)
    record FeedHealth(Feed feed) implements HealthIndicator {

        @Override
        public Publisher<HealthResult> getResult() {
            return Publishers.just(HealthResult.builder("feed", HealthStatus.UP)
                    .details(Map.of("readers", feed.readers(), "journal", feed.journal()))
                    .build());
        }
    }

    /** Why the server disconnects a reader, which may reconnect with its last id. */
    enum CutOff {
        TOO_SLOW("The client read events too slowly. Reconnect with Last-Event-ID,"
                + " and read faster or subscribe to fewer events"),
        TOKEN_EXPIRED("The token has expired. Reconnect with a new token and Last-Event-ID"),
        TIME_IS_UP("The connection reached its maximum lifetime. Reconnect with Last-Event-ID"),
        STOPPING("This instance is shutting down. Reconnect with Last-Event-ID");

        private final String detail;

        CutOff(String detail) {
            this.detail = detail;
        }

        String detail() {
            return detail;
        }
    }
}
