package dev.warren.messaging.outbox;

import dev.warren.messaging.Participant;
import dev.warren.messaging.broker.QueueDepths;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/** Counts the messages that wait in the outbox for the service's queue, by their delay. Thread-safe. */
@ApiStatus.Internal
public final class WaitingRetries {
    /** The id of a retry begins with the time of its creation, in milliseconds. */
    private static final String COUNT = """
            select case when delay < 1.5 then 1 when delay < 10.5 then 10 when delay < 60.5 then 60 else 0 end as seconds,
                   count(*) as messages
            from (select date_part('epoch', said_at) - ('x' || encode(uuid_send(id), 'hex'))::bit(48)::bigint / 1000::float8 as delay
                  from /*warren.*/outbox
                  where claimed_at between ? and ? and said_at > ? and exchange = ? and routing_key = ?) as waiting
            group by 1""";

    private static final long VALID_NANOS = Duration.ofSeconds(15).toNanos();

    private final Participant service;
    private volatile long countedAt = System.nanoTime() - VALID_NANOS;
    private volatile Map<Long, Long> counts = Map.of();

    /** The gauges have the names of retry queues, which dashboards and alerts select. */
    public WaitingRetries(Participant service, MeterRegistry meters) {
        this.service = service;
        for (Duration delay : Participant.RETRY_QUEUE_DELAYS) {
            QueueDepths.gauge(meters, service.retryQueue(delay), () -> waiting(delay));
        }
    }

    void count(Connection connection, Instant now, Duration claimAge) throws SQLException {
        if (System.nanoTime() - countedAt > VALID_NANOS / 5) {
            Object[] values = {now.minus(claimAge), now.plusSeconds(60), now, service.ownExchange(), service.queue()};
            var rows =
                    Sql.select(connection, COUNT, it -> Map.entry(it.number("seconds"), it.number("messages")), values);
            counts = rows.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            countedAt = System.nanoTime();
        }
    }

    private double waiting(Duration delay) {
        return System.nanoTime() - countedAt < VALID_NANOS ? counts.getOrDefault(delay.toSeconds(), 0L) : Double.NaN;
    }
}
