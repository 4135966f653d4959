package dev.warren.simulation.generated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Warren;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import dev.warren.simulation.generated.Customers.Purchase;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** One instance of the service that runs the sagas. To the broker and the database, cutting both cables is a crash. */
final class SagaProcess implements AutoCloseable {

    final Cable broker;
    final Warren warren;
    final Release<?> release;
    private final List<String> handlers;
    private final Cable database;
    private final HikariDataSource pool;
    private final FutureTask<Object> stopping = new FutureTask<>(this::stop);

    SagaProcess(TestDatabase tables, TestVhost vhost, Deployment deployment) throws InterruptedException {
        release = deployment.release();
        handlers = deployment.handlers();
        broker = new Cable(vhost.amqpUri());
        database = new Cable(URI.create(tables.jdbcUrl().substring("jdbc:".length())));
        pool = (HikariDataSource) tables.pool();
        pool.setJdbcUrl("jdbc:" + database.address());
        pool.setMaximumPoolSize(5);
        pool.setConnectionTimeout(2_000);
        warren = deployment.service(pool).broker(broker.address()).start();
        warren.awaitBroker(Deployment.STARTUP_LIMIT);
    }

    /** Starts the instances that no event starts. */
    void start(List<Purchase> purchases) {
        transact(transaction -> {
            for (Purchase purchase : purchases) {
                for (Plan plan : purchase.family().plans) {
                    if (!plan.startsOnEvent()) {
                        assertThat(start(transaction, release, plan, purchase)).isTrue();
                    }
                }
            }
            return purchases;
        });
    }

    private <T extends Order> boolean start(Connection transaction, Release<T> with, Plan plan, Purchase purchase)
            throws SQLException {
        return warren.startSaga(
                transaction,
                with.define(plan, purchase.family()),
                with.order().apply(purchase.terms().key()));
    }

    void cancel(Purchase purchase) {
        for (Plan plan : purchase.family().plans) {
            transact(it -> warren.cancelOrPreventSaga(
                    it,
                    release.define(plan, purchase.family()),
                    purchase.terms().key(),
                    "by the customer"));
        }
    }

    /** The pool's short timeout is meant for outages, but it also expires while the sagas use all connections. */
    private void transact(Sql.Work<?> work) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .ignoreException(SQLTransientConnectionException.class)
                .until(() -> {
                    warren.transact(work);
                    return true;
                });
    }

    void pause() throws InterruptedException {
        for (String handler : handlers) {
            warren.pause(handler);
        }
    }

    void resume() {
        handlers.forEach(warren::resume);
    }

    private Object stop() throws InterruptedException {
        warren.close();
        return this;
    }

    void crash() throws IOException {
        broker.cut();
        database.cut();
        // It would otherwise try to reconnect until the end of the round.
        Thread.startVirtualThread(stopping);
    }

    @Override
    public void close() throws InterruptedException, IOException, ExecutionException {
        try (broker;
                database;
                pool) {
            stopping.run();
            stopping.get();
        }
    }
}
