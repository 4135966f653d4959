package dev.warren.messaging.outbox;

import dev.warren.messaging.Participant;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.Gauge;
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

    private final Participant service;
    private final Every poll = new Every(Duration.ofSeconds(3));
    private volatile Map<Long, Long> counts = Map.of();

    /** The gauges have the names of retry queues, which dashboards and alerts select. */
    public WaitingRetries(Participant service, MeterRegistry meters) {
        this.service = service;
        for (Duration delay : Participant.RETRY_QUEUE_DELAYS) {
            Gauge.builder("warren.queue.messages", this, it -> it.counts.getOrDefault(delay.toSeconds(), 0L))
                    .tag("queue", service.retryQueue(delay))
                    .description(
                            "Messages ready for delivery in a queue of the service; NaN while the count is unknown")
                    .register(meters);
        }
    }

    void count(Connection connection, Instant now, Duration claimAge) throws SQLException {
        if (isDue(now)) {
            Object[] values = {now.minus(claimAge), now.plusSeconds(60), now, service.ownExchange(), service.queue()};
            var rows =
                    Sql.select(connection, COUNT, it -> Map.entry(it.number("seconds"), it.number("messages")), values);
            counts = rows.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        }
    }

    private synchronized boolean isDue(Instant now) {
        return poll.isDue(now);
    }
}
