package dev.warren.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.events.Message;
import dev.warren.internal.jdbc.RuntimeTables;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("broker-version")
class OutboxIT {

    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final Duration AGE = Duration.ofSeconds(5);

    /** The driver has a statement prepared by the server once it has run five times. */
    private static final int UNTIL_PLANNED = 8;

    /** In the order of telling, as real ones are. */
    private long ids;

    @Test
    void no_more_messages_are_claimed_than_asked_for_by_a_plan_from_when_there_were_none() throws Exception {
        var outbox = new Outbox();
        try (var tables = new RuntimeTables();
                var service = tables.database.getConnection()) {
            tables.define("vacuum analyze outbox");
            service.createStatement().execute("set plan_cache_mode = force_generic_plan");
            for (int time = 0; time < UNTIL_PLANNED; time++) {
                assertThat(outbox.claim(service, NOW, AGE, 10, Long.MAX_VALUE)).isEmpty();
            }
            var messages = Stream.generate(() -> message(0)).limit(100).toList();
            outbox.insert(service, messages, NOW.minus(AGE).minusSeconds(1));

            assertThat(outbox.claim(service, NOW, AGE, 10, Long.MAX_VALUE)).hasSize(10);
            assertThat(outbox.claim(service, NOW, AGE, 1000, Long.MAX_VALUE)).hasSize(90);
            assertThat(outbox.claim(service, NOW, AGE, 1000, Long.MAX_VALUE)).isEmpty();

            outbox.insert(
                    service,
                    Stream.of(10, 500_000, 10, 500_000, 500_000, 20_000_000)
                            .map(this::message)
                            .toList(),
                    NOW.minus(AGE).minusSeconds(1));
            assertThat(sizes(outbox.claim(service, NOW, AGE, 1000, 1_100_000)))
                    .containsExactly(10, 10, 500_000, 500_000);
            // A body above the limit is not read.
            assertThat(sizes(outbox.claim(service, NOW, AGE, 1000, Long.MAX_VALUE)))
                    .containsExactly(0, 500_000);
        }
    }

    @Test
    void a_postponed_row_stays_in_the_backlog_and_is_claimed_later_with_its_age() throws Exception {
        var outbox = new Outbox();
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Instant published = now.minusSeconds(20);
        Message refused = message(0);
        try (var tables = new RuntimeTables();
                var service = tables.database.getConnection()) {
            outbox.insert(service, List.of(refused), published);
            outbox.insertUntil(service, message(0), now.plusSeconds(3600), AGE);
            assertThat(outbox.claim(service, now, AGE, 10, 0))
                    .map(Outbox::waited)
                    .containsExactly(Optional.empty());

            outbox.postpone(service, Map.of(refused.id(), Duration.ofSeconds(40)), now);

            assertThat(outbox.backlog(service, 10)).isEqualTo(new Outbox.Backlog(1, published));
            assertThat(outbox.claim(service, now.plusSeconds(45), AGE, 10, 0)).isEmpty();
            assertThat(outbox.claim(service, now.plusSeconds(47), AGE, 10, 0))
                    .map(Outbox::waited)
                    .containsExactly(Optional.of(Duration.ofSeconds(67)));
        }
    }

    @Test
    void after_a_slow_scan_the_sweep_skips_old_claims_until_the_next_full_scan() throws Exception {
        Instant start = Instant.now();
        var time = new AtomicReference<>(start);
        // Every scan appears to take 50 ms.
        var outbox = new SweptOutbox(() -> time.updateAndGet(it -> it.plusMillis(50)), AGE, () -> false);
        try (var tables = new RuntimeTables();
                var service = tables.database.getConnection()) {
            outbox.insert(service, List.of(message(1)), start.minusSeconds(60));
            assertThat(outbox.backlog(service, 10).messages()).isOne();

            // The transaction of this row has committed ten minutes after the insert.
            outbox.insert(service, List.of(message(2)), start.minusSeconds(600));
            assertThat(outbox.backlog(service, 10).messages()).isOne();
            assertThat(sizes(outbox.claim(service, start, AGE, 10, 0))).containsExactly(1);

            time.set(start.plusSeconds(31));
            assertThat(outbox.backlog(service, 10).messages()).isEqualTo(2);
            assertThat(sizes(outbox.claim(service, start, AGE, 10, 0))).containsExactly(2);
        }
    }

    @Test
    void retries_are_no_backlog_until_they_are_due_and_are_claimed_in_the_order_of_their_times() throws Exception {
        var outbox = new Outbox();
        Duration age = Duration.ofHours(1);
        Instant due = Instant.now().plusSeconds(600);
        try (var tables = new RuntimeTables();
                var service = tables.database.getConnection()) {
            for (int size : List.of(3, 1, 2)) {
                outbox.insertUntil(service, message(size), due.plusMillis(size), age);
            }

            assertThat(outbox.backlog(service, 10).messages()).isZero();
            assertThat(outbox.backlog(service, 10).isEmpty()).isFalse();
            outbox.insert(
                    service, List.of(message(8), message(9)), Instant.now().minusSeconds(5));
            assertThat(outbox.backlog(service, 2).messages()).isEqualTo(2);
            assertThat(outbox.claim(service, due, age, 10, 0)).isEmpty();
            assertThat(outbox.claim(service, due.plusSeconds(1), age, 10, 0))
                    .map(it -> it.body().length)
                    .containsExactly(1, 2, 3);
        }
    }

    @Test
    void a_row_that_an_earlier_release_addressed_to_a_retry_queue_goes_to_the_queue_of_the_service() throws Exception {
        var outbox = new Outbox();
        var retry =
                new Message(new UUID(0, 1), "shop.own", "shop.events.retry.10s", new BasicProperties(), new byte[0]);
        try (var tables = new RuntimeTables();
                var service = tables.database.getConnection()) {
            outbox.insert(service, List.of(retry), NOW.minus(AGE).minusSeconds(1));

            assertThat(outbox.claim(service, NOW, AGE, 10, 0))
                    .map(Message::routingKey)
                    .containsExactly("shop.events");
        }
    }

    private static List<Integer> sizes(List<Message> messages) {
        return messages.stream().map(message -> message.body().length).sorted().toList();
    }

    private Message message(int size) {
        return new Message(new UUID(0, ids++), "exchange", "key", new BasicProperties(), new byte[size]);
    }
}
