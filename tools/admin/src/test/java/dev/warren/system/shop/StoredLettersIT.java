package dev.warren.system.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.local.Await;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithBrokerAndDatabase
@Tag("slow")
class StoredLettersIT {

    @Event("parcel.ordered.v1")
    record Ordered(String item) {}

    @Test
    void a_dead_letter_is_shown_and_redriven_through_the_tables_alone(DataSource database, TestVhost vhost)
            throws Exception {
        var failing = new AtomicBoolean(true);
        var service = Warren.service("parcels")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .publishes(Ordered.class)
                .on(Ordered.class, (ordered, transaction) -> {
                    if (failing.get()) {
                        throw new NonRetryableException("none left");
                    }
                });
        assertThat(StoredLetters.in(
                        database, service.unwrap(FrameworkHooks.class).participant()))
                .isEmpty();
        try (var warren = service.start()) {
            var letters = StoredLetters.in(
                            database, service.unwrap(FrameworkHooks.class).participant())
                    .orElseThrow();
            Sql.transact(database, transaction -> warren.publishAt(Instant.now(), transaction, new Ordered("pen")));
            assertThat(Await.until(
                            Duration.ofMinutes(1),
                            () -> !letters.list(Filter.PARKED, 1).get("items").isEmpty()))
                    .isTrue();
            var id = UUID.fromString(
                    letters.list(Filter.PARKED, 1).at("/items/0/id").asText());
            assertThat(letters.find(id).orElseThrow().toString()).contains("pen", "none left");

            failing.set(false);
            letters.redrive(id, false);

            assertThat(Await.until(
                            Duration.ofMinutes(1),
                            () -> letters.find(id)
                                    .orElseThrow()
                                    .get("status")
                                    .asText()
                                    .equals("HANDLED")))
                    .isTrue();
            assertThatThrownBy(() -> letters.discard(id, "too late")).hasMessageStartingWith("NOT_PARKED");
            assertThat(letters.find(UUID.randomUUID())).isEmpty();
        }
    }
}
