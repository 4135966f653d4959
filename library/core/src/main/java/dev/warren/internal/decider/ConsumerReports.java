package dev.warren.internal.decider;

import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Lets the instances that share a queue tell each other how far they are, which AMQP cannot ask the broker for. */
record ConsumerReports(DataSource database, UUID instance) {

    /**
     * A consumer that reports nothing is assumed to handle each message within this time. It may be an earlier release
     * or another program. A deadline waits twice as long, by when the broker has disconnected a frozen instance.
     */
    static final Duration SILENCE = Duration.ofSeconds(25);

    private static final String EXCHANGE = """
            with own as (
                insert into /*warren.*/warren_consumers values (?, ?, ?::timestamptz, ?::timestamptz, now())
                on conflict (queue, instance) do update
                set since = excluded.since, handled_until = excluded.handled_until, seen_at = excluded.seen_at)
            select since, handled_until from /*warren.*/warren_consumers
            where queue = ? and instance <> ? and abs(extract(epoch from now() - seen_at)) < %s
            order by handled_until desc nulls last limit ?""".formatted(SILENCE.toSeconds());

    /**
     * A consumer has finished its share of the messages that reached the queue before {@code until}. That says nothing
     * about the time before {@code since}, when the queue had other consumers.
     */
    record Report(Instant since, Instant until) {

        static final Report NONE = new Report(Instant.MAX, Instant.MIN);

        /** Returns what holds for both consumers. */
        Report and(Report other) {
            return new Report(
                    since.isAfter(other.since) ? since : other.since,
                    until.isBefore(other.until) ? until : other.until);
        }

        boolean isEmpty() {
            return until.isBefore(since);
        }
    }

    /** Stores this instance's report, and returns up to {@code others} recent ones of the instances that are furthest. */
    List<Report> exchange(String queue, Report own, int others) throws SQLException {
        Instant since = own.isEmpty() ? null : own.since();
        Instant until = own.isEmpty() ? null : own.until();
        return Sql.transact(
                database,
                transaction -> Sql.select(
                        transaction,
                        EXCHANGE,
                        row -> report(row.time("since"), row.time("handled_until")),
                        queue,
                        instance,
                        since,
                        until,
                        queue,
                        instance,
                        others));
    }

    private static Report report(@Nullable Instant since, @Nullable Instant until) {
        return since == null || until == null ? Report.NONE : new Report(since, until);
    }
}
