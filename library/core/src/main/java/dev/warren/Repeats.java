package dev.warren;

import dev.warren.messaging.broker.Waits;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.events.Traces;
import io.opentelemetry.api.trace.SpanContext;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes events that come again and again. The next of each waits in the outbox, put there by every instance of the service under the same id, so that
 * there is one.
 */
final class Repeats implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Repeats.class);

    /** Clocks are set. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /**
     * Something that is published at certain times.
     *
     * @param next the first of them after another time
     * @param event for one of them
     */
    record Repeat(UnaryOperator<Instant> next, Function<Instant, ?> event) {}

    private final String service;
    private final List<Repeat> repeats;
    private final Publisher publisher;
    private final DataSource database;
    private final Clock clock;
    private final List<Instant> stored;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private final Thread thread = Waits.thread("repeats", this::run);

    Repeats(String service, List<Repeat> repeats, Publisher publisher, DataSource database, Clock clock) {
        this.service = service;
        this.repeats = repeats;
        this.publisher = publisher;
        this.database = database;
        this.clock = clock;
        this.stored = new ArrayList<>(repeats.stream().map(it -> Instant.MIN).toList());
    }

    /** Stores the first of each before it returns, so that a mistake is told to whoever starts the service. */
    void start() throws SQLException {
        if (!repeats.isEmpty()) {
            store();
            thread.start();
        }
    }

    private void run() throws InterruptedException {
        while (!closing.isDone()) {
            Duration wait = PAUSE;
            try {
                wait = Duration.between(clock.instant(), store()).plusMillis(1);
            } catch (SQLException | RuntimeException e) {
                log.warn("what comes again and again is not stored: {}; trying on", e.getMessage());
            }
            Waits.happens(closing, wait.compareTo(LONGEST_WAIT) < 0 ? wait : LONGEST_WAIT);
        }
    }

    /** @return when the next of them is due */
    private Instant store() throws SQLException {
        Instant now = clock.instant();
        Instant first = Instant.MAX;
        for (int i = 0; i < repeats.size(); i++) {
            Instant due = repeats.get(i).next().apply(now);
            if (!due.isAfter(now)) {
                throw new IllegalArgumentException(
                        "what comes again and again must have a next time after %s, but it was %s".formatted(now, due));
            }
            if (!due.equals(stored.get(i))) {
                store(i, due);
                stored.set(i, due);
            }
            first = due.isBefore(first) ? due : first;
        }
        return first;
    }

    private void store(int repeat, Instant due) throws SQLException {
        Object event = repeats.get(repeat).event().apply(due);
        String name = "%s %s %s %s".formatted(service, Events.nameOf(event.getClass()), repeat, due);
        UUID id = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        Sql.transact(
                database,
                transaction ->
                        publisher.storeUntil(due, transaction, id, event, null, Traces.next(SpanContext.getInvalid())));
    }

    @Override
    public void close() throws InterruptedException {
        closing.complete(null);
        thread.join();
    }
}
