package dev.warren.internal.publish;

import dev.warren.internal.health.ProgressMonitor;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.health.Unfinished.Kind;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import javax.sql.DataSource;

/** Finds the oldest rows of the outbox and of the held events. Not thread-safe. */
public final class StoredWork implements ProgressMonitor.Source {
    private static final String OLDEST = "(" + OutboxTable.OLDEST_DUE + ") union all"
            + " (select 'HELD', held_at, '', '' from /*warren.*/held_events order by held_at limit 1)";

    private final Participant service;
    private final DataSource database;
    private final InstantSource clock;
    private final Duration pause;
    private final Duration pauseWhileEmpty;
    private final LongSupplier nanoTime;
    private Duration claimAge = Duration.ZERO;
    private OptionalLong firstQueryAt = OptionalLong.empty();
    private long queriedAt;
    private List<Unfinished> found = List.of();

    /** @param threshold the age from which work has stalled */
    public StoredWork(
            Participant service, DataSource database, InstantSource clock, Duration threshold, Duration claimAge) {
        this(service, database, clock, threshold, System::nanoTime);
        this.claimAge = claimAge;
    }

    StoredWork(
            Participant service, DataSource database, InstantSource clock, Duration threshold, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.service = service;
        this.database = database;
        this.clock = clock;
        pause = threshold.dividedBy(4);
        // A query that fails is reported one threshold later. By default, both together take less than a minute.
        pauseWhileEmpty = threshold.multipliedBy(9).dividedBy(20);
        queriedAt = nanoTime.getAsLong() - pauseWhileEmpty.toNanos();
    }

    /** Queries about twice within the threshold, four times while it finds work, and at every call once work is half as old as that. */
    @Override
    public List<Unfinished> find() throws SQLException {
        if (nanoTime.getAsLong() - queriedAt >= (found.isEmpty() ? pauseWhileEmpty : pause).toNanos()
                || found.stream().anyMatch(it -> it.age().compareTo(pause.multipliedBy(2)) > 0)) {
            Instant now = clock.instant();
            var values = new ArrayList<Object>(List.of(service.ownExchange(), service.deadQueue()));
            values.addAll(OutboxTable.dueAt(now, now, claimAge));
            firstQueryAt = OptionalLong.of(firstQueryAt.orElse(nanoTime.getAsLong()));
            Duration running = Duration.ofNanos(nanoTime.getAsLong() - firstQueryAt.getAsLong());
            found = Sql.select(database, OLDEST, row -> unfinished(row, now, running), values.toArray());
            queriedAt = nanoTime.getAsLong();
        }
        return found;
    }

    /** A message that fell due while no instance ran has not stalled, so its age counts from this instance's start. */
    private static Unfinished unfinished(Row row, Instant now, Duration running) throws SQLException {
        var kind = Kind.valueOf(row.text("kind"));
        Duration age = Duration.between(row.time("since"), now);
        return new Unfinished(
                kind,
                kind == Kind.HELD ? age : Collections.min(List.of(age, running)),
                describe(kind, row.text("exchange"), row.text("routing_key")));
    }

    private static String describe(Kind kind, String exchange, String routingKey) {
        if (kind == Kind.HELD) {
            return "an ordered event has waited for an earlier one";
        }
        return kind == Kind.RETRIES
                ? "a retry for queue " + routingKey + " has been overdue"
                : "an event for exchange '%s' with routing key '%s' has been in the outbox"
                        .formatted(exchange, routingKey);
    }
}
