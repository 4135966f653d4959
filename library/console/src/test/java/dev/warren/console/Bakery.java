package dev.warren.console;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/** A service that has something for each view of the console. */
final class Bakery {

    @Event("loaf.ordered.v1")
    record LoafOrdered(UUID id, String flour, long batch) {}

    @Event(value = "loaf.counted.v1", ordered = true)
    record LoafCounted(UUID shelf, boolean readable) {}

    @Event("loaf.reminder.v1")
    record Reminder(String text) {}

    @Event("loaf.requested.v1")
    record BakeCake(UUID id) {}

    @Event("loaf.baked.v1")
    record CakeBaked(UUID id) {}

    record Cake(UUID id, String inscription) {}

    private static final Effect<Cake> CHARGE = Effect.named("charge");
    private static final Effect<Cake> REFUND = Effect.named("refund");

    static final SagaDefinition<Cake> CAKE = SagaDefinition.of("cake", Cake.class, Cake::id)
            .step(
                    "pay",
                    s -> s.call(CHARGE, Bakery::priced)
                            .timeout(Duration.ofMinutes(5))
                            .compensate(REFUND, it -> it)
                            .compensationRetries(Retries.NONE))
            .step(
                    "bake",
                    s -> s.publish(BakeCake.class, it -> new BakeCake(it.id()))
                            .completesOn(CakeBaked.class)
                            .timeout(Duration.ofHours(1))
                            .noCompensation());

    final Set<String> stock = ConcurrentHashMap.newKeySet();
    final TestVhost vhost = TestBroker.freshVhost();
    final TestDatabase tables = TestDatabase.fresh();
    final DataSource database = tables.pool();
    final Warren warren;

    Bakery() throws InterruptedException {
        warren = Warren.service("bakery")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .set("messaging.health.stall-threshold", Duration.ofSeconds(5))
                .publishes(LoafOrdered.class, LoafCounted.class, Reminder.class)
                .handler(
                        "oven",
                        LoafOrdered.class,
                        h -> h.retries(Retries.NONE).transactional((loaf, transaction) -> {
                            if (!stock.contains(loaf.flour())) {
                                throw new IllegalStateException("no %s for loaf %s".formatted(loaf.flour(), loaf.id()));
                            }
                        }))
                .handler(
                        LoafCounted.class,
                        h -> h.retries(Retries.NONE).transactional((count, transaction) -> {
                            if (!count.readable()) {
                                throw new IllegalArgumentException("the count is unreadable");
                            }
                        }))
                .saga(CAKE)
                .effect(CHARGE, (cake, key) -> {})
                .effect(REFUND, (cake, key) -> {
                    throw new IllegalStateException("the till refuses " + cake.inscription());
                })
                .recurring("daily-reminder", now -> now.plus(Duration.ofDays(1)), due -> new Reminder("daily"))
                .start();
        warren.awaitBroker(Await.LIMIT);
    }

    private static Cake priced(Cake cake) {
        if (cake.inscription().isEmpty()) {
            throw new IllegalStateException("a plain cake has no price");
        }
        return cake;
    }

    void publish(Object... events) throws SQLException {
        Sql.transact(database, transaction -> {
            for (Object event : events) {
                warren.publish(transaction, event);
            }
            return events;
        });
    }

    /** The batch number is one that JavaScript cannot represent. */
    void order(String flour) throws SQLException {
        publish(new LoafOrdered(UUID.randomUUID(), flour, Long.MAX_VALUE));
    }

    UUID remindTomorrow() throws SQLException {
        Instant due = Instant.now().plus(Duration.ofDays(1));
        return Sql.transact(database, transaction -> warren.publishAt(due, transaction, new Reminder("once")));
    }

    UUID startCake(String inscription) throws SQLException {
        var cake = new Cake(UUID.randomUUID(), inscription);
        Sql.transact(database, transaction -> warren.startSaga(transaction, CAKE, cake));
        return cake.id();
    }

    List<String> texts(String sql) throws SQLException {
        return Sql.select(database, sql, row -> row.columns().getString(1));
    }

    void close() throws Exception {
        warren.close();
        ((AutoCloseable) database).close();
        vhost.close();
    }
}
