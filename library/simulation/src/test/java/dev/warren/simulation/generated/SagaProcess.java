package dev.warren.simulation.generated;

import static java.time.Duration.ofSeconds;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.saga.SagaDefinition;
import java.io.IOException;
import java.net.URI;
import java.util.function.Function;

/** One instance of the service that runs the sagas. To the broker and the database, cutting both cables is a crash. */
final class SagaProcess implements AutoCloseable {

    final Cable broker;
    final Warren warren;
    private final Cable database;
    private final HikariDataSource pool;

    SagaProcess(
            TestDatabase tables, TestVhost vhost, Participants participants, Function<Plan, SagaDefinition<?>> release)
            throws InterruptedException {
        broker = new Cable(vhost.amqpUri());
        database = new Cable(URI.create(tables.jdbcUrl().substring("jdbc:".length())));
        pool = (HikariDataSource) tables.pool();
        pool.setJdbcUrl("jdbc:" + database.address());
        pool.setMaximumPoolSize(5);
        pool.setConnectionTimeout(2_000);
        var service = Warren.service("sagas")
                .database(pool)
                .broker(broker.address())
                .set("messaging.outbox.claim-age", ofSeconds(1))
                .set("messaging.effect-concurrency", 8)
                .effect(Plan.PERFORM.handledBy(participants::call))
                .effect(Plan.UNDO, (undo, key) -> participants.call(undo));
        participants.plans().values().forEach(plan -> service.saga(release.apply(plan)));
        warren = service.start();
        warren.awaitBroker(Await.LIMIT);
    }

    void crash() throws IOException {
        broker.cut();
        database.cut();
    }

    @Override
    public void close() throws InterruptedException, IOException {
        try (broker;
                database;
                pool) {
            warren.close();
        }
    }
}
