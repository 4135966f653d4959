package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.MICROS;
import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Traces;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.internal.publish.Outbox;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.SpanContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What successive releases leave in the outbox. {@code RepeatPlannerTest} covers the rules. */
@Tag("slow")
class RepeatsIT {

    @Event("garden.watered.v1")
    record Watered(Instant at) {}

    @Event("garden.mowed.v1")
    record Mowed(Instant at) {}

    private final DataSource database = Migrated.pool();
    private final Instant tomorrow = Instant.now().truncatedTo(SECONDS).plus(1, DAYS);

    @AutoClose
    private final TestVhost vhost = TestBroker.freshVhost();

    private WarrenBuilder garden() {
        return Warren.service("garden")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .meterRegistry(new SimpleMeterRegistry())
                .publishes(Watered.class, Mowed.class);
    }

    @Test
    void releases_take_over_move_and_withdraw_occurrences_and_leave_other_rows_alone() throws Exception {
        UUID delayed;
        try (var first = garden().start()) {
            delayed = Sql.transact(database, it -> first.publishAt(tomorrow, it, new Watered(tomorrow)));
        }
        UUID watering = storeAsReleased(new Watered(tomorrow), 0, tomorrow, tomorrow);
        storeAsReleased(new Mowed(tomorrow), 1, tomorrow, tomorrow);
        Instant yesterday = tomorrow.minus(2, DAYS);
        UUID retry = storeAsReleased(new Mowed(yesterday), 1, yesterday, tomorrow);

        Instant later = tomorrow.plusSeconds(600);
        garden().recurring("lawn", now -> later, Mowed::new)
                .recurring(now -> tomorrow, Watered::new)
                .start()
                .close();
        assertThat(dueAt(tomorrow)).containsExactlyInAnyOrder(delayed, retry, watering);
        assertThat(dueAt(later)).hasSize(1);

        garden().start().close();
        assertThat(dueAt(tomorrow)).containsExactlyInAnyOrder(delayed, retry);
        assertThat(dueAt(later)).isEmpty();
    }

    @Test
    void instances_with_a_relative_schedule_share_one_occurrence() throws Exception {
        var weekly = garden().recurring("lawn", now -> now.plus(7, DAYS), Mowed::new);
        String sql = "select id || ' ' || said_at as row from outbox";
        try (var one = weekly.start()) {
            List<String> first = Sql.select(database, sql, row -> row.text("row"));
            weekly.start().close();

            assertThat(Sql.select(database, sql, row -> row.text("row")))
                    .hasSize(1)
                    .isEqualTo(first);
        }
    }

    @Test
    void an_event_for_an_existing_exchange_has_one_occurrence_until_a_release_removes_it() throws Exception {
        Supplier<WarrenBuilder> toExchange = () ->
                garden().publishes(Mowed.class, to -> to.exchange("amq.direct").routingKey("lawn"));
        String sql = "select id || ' ' || said_at as row from outbox";
        var weekly = toExchange.get().recurring(now -> now.plus(7, DAYS), Mowed::new);
        weekly.start().close();
        List<String> first = Sql.select(database, sql, row -> row.text("row"));

        weekly.start().close();
        assertThat(Sql.select(database, sql, row -> row.text("row"))).hasSize(1).isEqualTo(first);

        toExchange.get().start().close();
        assertThat(Sql.select(database, sql, row -> row.text("row"))).isEmpty();
    }

    /** Stores an event as the version of Warren without names did; as a delayed retry if it is due after its time. */
    private UUID storeAsReleased(Object event, int position, Instant time, Instant due) throws Exception {
        String key = "garden %s %s %s"
                .formatted(EventBuilder.annotated(event.getClass()).name(), position, time);
        UUID id = UUID.nameUUIDFromBytes(key.getBytes(UTF_8));
        var said = new PublishedEvent(event, MICROS.between(Instant.EPOCH, time), time);
        var message = new EventMessages<>(garden().participant(), garden().contract())
                .write(id, said, null, Traces.next(SpanContext.getInvalid()));
        return Sql.transact(database, transaction -> {
            new Outbox().insertUntil(transaction, message, due, Duration.ofSeconds(5));
            return id;
        });
    }

    private List<UUID> dueAt(Instant due) throws Exception {
        return Sql.select(database, "select id from outbox where said_at = ?", row -> row.id("id"), due);
    }
}
