package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.local.Await;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

@WithBrokerAndDatabase
@Tag("slow")
class AwaitIdleIT {

    @Event("order.placed.v1")
    record Placed(int order) {}

    @Event("order.packed.v1")
    record Packed(int order) {}

    @AutoClose
    private final HikariDataSource database = Migrated.pool();

    @Test
    void it_waits_for_retries_follow_up_events_and_dead_letters_but_not_for_scheduled_events(TestVhost vhost)
            throws Exception {
        var packed = new AtomicInteger();
        try (var warren = shop(database, vhost)
                .on(Placed.class, (placed, transaction) -> {
                    if (transaction.message().attempt() == 1) {
                        throw new IllegalStateException("the first attempt fails");
                    }
                    transaction.publish(new Packed(placed.order()));
                })
                .retries(Placed.class, Retries.times(1, Duration.ofSeconds(1)))
                .retries(Packed.class, Retries.times(1, Duration.ofMillis(700)))
                .on(Packed.class, (parcel, transaction) -> {
                    if (transaction.message().attempt() == 1) {
                        throw new IllegalStateException("the first attempt fails");
                    }
                    if (parcel.order() == 0) {
                        throw new NonRetryableException("no such order");
                    }
                    packed.incrementAndGet();
                })
                .start()) {
            warren.awaitBroker(Await.LIMIT);
            Sql.transact(database, transaction -> {
                for (int order = 0; order < 4; order++) {
                    warren.publish(transaction, new Placed(order));
                }
                return warren.publishAt(Instant.now().plus(Duration.ofDays(1)), transaction, new Placed(9));
            });

            warren.awaitIdle(Await.LIMIT);

            assertThat(packed).hasValue(3);
            assertThat(warren.deadLetters().list(Filter.PARKED, Optional.empty(), 10))
                    .hasSize(1);
        }
    }

    @Test
    void a_timeout_says_what_is_pending(TestVhost vhost) throws Exception {
        var started = new CountDownLatch(1);
        var finish = new CountDownLatch(1);
        try (var warren = shop(database, vhost)
                .handler(
                        Placed.class,
                        handler -> handler.nonTransactional((placed, message) -> {
                            started.countDown();
                            finish.await();
                        }))
                .start()) {
            warren.awaitBroker(Await.LIMIT);
            Sql.transact(database, transaction -> {
                warren.publish(transaction, new Placed(1));
                return transaction;
            });
            started.await();

            assertThatThrownBy(() -> warren.awaitIdle(Duration.ofSeconds(1))).hasMessageContaining("1 being handled");
            finish.countDown();
            warren.awaitIdle(Await.LIMIT);
        }
    }

    @Test
    void a_connection_that_the_server_has_closed_does_not_end_the_wait(TestVhost vhost) throws Exception {
        var staleFor = new AtomicReference<Thread>();
        var pool = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(database, arguments);
                    if (result instanceof Connection connection
                            && staleFor.compareAndSet(Thread.currentThread(), null)) {
                        int session = connection.unwrap(PGConnection.class).getBackendPID();
                        Sql.select(database, "select pg_terminate_backend(?, 10000)", row -> true, session);
                    }
                    return result;
                });
        try (var warren = shop(pool, vhost).start()) {
            warren.awaitBroker(Await.LIMIT);
            staleFor.set(Thread.currentThread());

            warren.awaitIdle(Await.LIMIT);

            assertThat(staleFor).hasNullValue();
        }
    }

    private static WarrenBuilder shop(DataSource database, TestVhost vhost) {
        return Warren.service("shop")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .publishes(Placed.class, Packed.class);
    }
}
