package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.WarrenIT.OrderPlaced;
import dev.warren.WarrenIT.ParcelSent;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.FailPoint;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** A shop dies at every point of its transactions, of the relay and of its handler; another goes on. */
class WarrenCrashIT {

    private static final int HALTED = 137;

    private static final Map<FailPoint, Integer> DEATHS = Map.of(
            FailPoint.BEFORE_COMMIT,
            3,
            FailPoint.AFTER_COMMIT,
            3,
            FailPoint.AFTER_PUBLISH,
            40,
            FailPoint.AFTER_CONFIRM,
            40);

    @Test
    void every_order_that_was_committed_gets_one_parcel_and_no_other_does() throws Exception {
        var tables = TestDatabase.fresh();
        var orders = tables.pool();
        var parcels = TestDatabase.fresh().pool();
        Sql.transact(orders, it -> Sql.update(it, ShopProcess.TABLE));
        Sql.transact(parcels, it -> Sql.update(it, "create table parcels (item text primary key)"));
        try (var vhost = TestBroker.freshVhost();
                var dispatch = Warren.service("dispatch")
                        .database(parcels)
                        .broker(vhost.amqpUri().toString())
                        .meters(new SimpleMeterRegistry())
                        .publishes(ParcelSent.class)
                        .on(OrderPlaced.class, (order, transaction) -> {
                            Sql.update(transaction.connection(), "insert into parcels values (?)", order.item());
                            transaction.publish(new ParcelSent(order.order(), order.item()));
                        })
                        .start()) {
            var arguments = List.of(
                    tables.jdbcUrl(),
                    tables.owner(),
                    tables.password(),
                    vhost.amqpUri().toString());
            for (var death : DEATHS.entrySet()) {
                assertThat(ShopProcess.dieAt(death.getKey(), death.getValue(), arguments))
                        .isEqualTo(HALTED);
            }

            try (var next = ShopProcess.open(orders, vhost.amqpUri().toString())) {
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(() -> assertThat(
                                        sum(orders, "select count(*) filter (where parcels <> 1) as sum from orders"))
                                .isZero());
            }
            assertThat(sum(orders, "select count(*) as sum from orders"))
                    .isPositive()
                    .isEqualTo(sum(parcels, "select count(*) as sum from parcels"));
            assertThat(dispatch.deadLetters().parked()).isZero();
        }
    }

    private static long sum(DataSource database, String query) throws Exception {
        return Sql.select(database, query, row -> row.number("sum")).getFirst();
    }
}
