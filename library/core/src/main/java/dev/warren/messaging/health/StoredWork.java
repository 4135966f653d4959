package dev.warren.messaging.health;

import dev.warren.messaging.Participant;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.health.Unfinished.Kind;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import javax.sql.DataSource;
import org.jetbrains.annotations.ApiStatus;

/** Finds the oldest rows of the outbox and of the held events. Not thread-safe. */
@ApiStatus.Internal
public final class StoredWork implements ProgressMonitor.Source {
    /** The index on {@code claimed_at} skips the events that are scheduled for later. A refused row is claimed ahead. */
    private static final String OLDEST = """
            (select distinct on (kind) kind, said_at as since, exchange, routing_key
             from (select case when exchange = ? and routing_key <> ? then 'RETRIES' else 'UNSENT' end as kind, *
                   from (select said_at, exchange, routing_key from /*warren.*/outbox
                         where claimed_at < ?::timestamptz + interval '2 minutes' and said_at <= ?
                         order by claimed_at limit 10000) as due) as kinds
             order by kind, said_at)
            union all
            (select 'HELD', held_at, '', '' from /*warren.*/held_events order by held_at limit 1)""";

    private final Participant service;
    private final DataSource database;
    private final InstantSource clock;
    private final Duration pause;
    private final Duration pauseWhileEmpty;
    private final LongSupplier nanoTime;
    private long queriedAt;
    private List<Unfinished> found = List.of();

    /** @param threshold the age from which work has stalled */
    public StoredWork(Participant service, DataSource database, InstantSource clock, Duration threshold) {
        this(service, database, clock, threshold, System::nanoTime);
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
            found = Sql.select(
                    database,
                    OLDEST,
                    row -> {
                        var kind = Kind.valueOf(row.text("kind"));
                        return new Unfinished(
                                kind,
                                Duration.between(row.time("since"), now),
                                describe(kind, row.text("exchange"), row.text("routing_key")));
                    },
                    service.ownExchange(),
                    service.deadQueue(),
                    now,
                    now);
            queriedAt = nanoTime.getAsLong();
        }
        return found;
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
