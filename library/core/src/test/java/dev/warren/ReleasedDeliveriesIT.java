package dev.warren;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Continues a database dump of format 10 on a new broker. It holds a saga that waits for another saga, a retry in the
 * outbox, and two ordered events behind a dead letter. The definitions below are those of the program that stored it.
 */
@Tag("slow")
@WithBrokerAndDatabase
class ReleasedDeliveriesIT {

    record Order(String id) {}

    record Parcel(String id, String order) {}

    @Event("delivery.ship.v1")
    record Ship(String parcel, String order) {}

    @Event("delivery.signed.v1")
    record Signed(String parcel) {}

    @Event("delivery.shipped.v1")
    record Shipped(String order) {}

    @Event("delivery.ended.v1")
    record Ended(String order) {}

    @Event(value = "delivery.scanned.v1", ordered = true)
    record Scanned(String parcel, int stop) {}

    @Event("shop.job.v1")
    record Job(String name) {}

    private static final SagaDefinition<Order> ORDER = SagaDefinition.of("order", Order.class, Order::id)
            .step(
                    "ship",
                    step -> step.publish(Ship.class, order -> new Ship(order.id() + "/1", order.id()))
                            .completesOn(Shipped.class)
                            .timeout(ofDays(3000))
                            .noCompensation())
            .onSuccess(Ended.class, order -> new Ended(order.id()))
            .retention(ofDays(3000));

    private static final SagaDefinition<Parcel> PARCEL = SagaDefinition.of("parcel", Parcel.class, Parcel::id)
            .startsOn(Ship.class, ship -> new Parcel(ship.parcel(), ship.order()))
            .step(
                    "signature",
                    step -> step.completesOn(Signed.class).timeout(ofDays(3000)).noCompensation())
            .onSuccess(Shipped.class, parcel -> new Shipped(parcel.order()))
            .retention(ofDays(3000));

    @Test
    void linked_sagas_a_retry_and_held_events_are_continued_once(TestDatabase tables, TestVhost vhost)
            throws Exception {
        ReleasedLibrary.FORMAT_10.restore("deliveries.sql", tables);
        DataSource database = tables.pool();
        Sql.transact(database, it -> Sql.update(it, "alter table done add position serial"));
        try (var pool = (AutoCloseable) database;
                var warren =
                        deliveries(database).broker(vhost.amqpUri().toString()).start()) {
            warren.awaitBroker(Await.LIMIT);
            String deadLetter = texts(database, "select id from dead_letters").getFirst();

            warren.transact(transaction -> {
                warren.publish(transaction, new Signed("7/1"));
                return true;
            });
            warren.deadLetters().redrive(UUID.fromString(deadLetter), true, "operator");

            await().untilAsserted(() -> assertThat(texts(database, "select name from done order by position"))
                    .containsExactlyInAnyOrder("job in attempt 2", "order 7 ended", "stop 1", "stop 2", "stop 3")
                    .containsSubsequence("stop 1", "stop 2", "stop 3"));
        }
    }

    /** The dump gets older every day, so nothing in it may expire. */
    private static WarrenBuilder deliveries(DataSource database) {
        return Warren.service("deliveries")
                .database(database)
                .set("messaging.retention.inbox", ofDays(3000))
                .set("messaging.retention.dead-letters", ofDays(3000))
                .set("messaging.retention.audit", ofDays(3000))
                .publishes(Signed.class, Scanned.class, Job.class)
                .saga(ORDER)
                .saga(PARCEL)
                .on(
                        Job.class,
                        (job, transaction) -> done(
                                transaction,
                                "job in attempt " + transaction.message().attempt()))
                .retries(Job.class, Retries.times(3, ofSeconds(45)))
                .on(Scanned.class, (scanned, transaction) -> done(transaction, "stop " + scanned.stop()))
                .on(Ended.class, (ended, transaction) -> done(transaction, "order " + ended.order() + " ended"));
    }

    private static void done(Warren.Transaction transaction, String name) throws SQLException {
        Sql.update(transaction.connection(), "insert into done values (?)", name);
    }

    private static List<String> texts(DataSource database, String query) throws SQLException {
        return Sql.select(database, query, row -> row.columns().getString(1));
    }
}
