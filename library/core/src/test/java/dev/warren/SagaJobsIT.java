package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.PAY;
import static dev.warren.Orders.REPAY;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.start;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Orders.Charge;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Order;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.local.Await;
import dev.warren.local.Crashes;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.saga.SagaDefinition;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs and tests whose sagas make calls. */
@Tag("slow")
class SagaJobsIT {

    private static final SagaDefinition<Order> PAYOUT = saga("payout")
            .step(
                    "withdraw",
                    s -> s.call(PAY, it -> it).timeout(ofSeconds(20)).retries(Retries.times(9, ofMillis(300))))
            .step(
                    "deposit",
                    s -> s.call(REPAY, it -> it).timeout(ofSeconds(20)).retries(Retries.times(9, ofMillis(300))));

    private final TestDatabase tables = Migrated.database();

    @AutoClose
    private final Workshop workshop = new Workshop((HikariDataSource) tables.pool());

    SagaJobsIT() throws SQLException {}

    @Test
    void the_wait_covers_calls_retries_and_compensations_but_not_sleeps_or_other_services() throws Exception {
        var saga = saga("order")
                .step(
                        "pay",
                        s -> s.call(PAY, it -> it)
                                .timeout(ofSeconds(20))
                                .retries(Retries.times(1, ofMillis(500)))
                                .compensate(REPAY, it -> it))
                .step(
                        "refuse",
                        s -> s.call(PAY, it -> new Order(it.id(), "refuse"))
                                .timeout(ofSeconds(20))
                                .when(it -> it.id().equals("refused")))
                .sleep("sleep", ofDays(1))
                .when(it -> it.id().equals("sleeping"))
                .step(
                        "ask",
                        s -> s.publish(Charge.class, it -> new Charge(it.id(), ""))
                                .completesOn(Charged.class)
                                .timeout(ofDays(1))
                                .compensate(REPAY, it -> it));
        Set<String> tried = ConcurrentHashMap.newKeySet();
        var gate = new CountDownLatch(1);
        Warren warren = workshop.start(workshop.service()
                .saga(saga)
                .effect(PAY, (it, key) -> {
                    gate.await();
                    if (it.note() != null) {
                        throw new NonRetryableException("refused");
                    } else if (tried.add(it.id())) {
                        throw new IllegalStateException("the first attempt fails");
                    }
                })
                .effect(REPAY, (it, key) -> {}));
        for (String id : Set.of("refused", "sleeping", "asking")) {
            start(warren, saga, new Order(id, null));
        }

        warren.awaitIdle(Await.LIMIT);
        assertThatThrownBy(() -> warren.awaitSagaCalls(ofMillis(300)))
                .hasMessageContaining("a call of saga order in step pay");
        gate.countDown();
        warren.awaitSagaCalls(Await.LIMIT);

        assertThat(workshop.texts("select key || ' ' || coalesce(step, status) from warren_sagas"))
                .containsExactlyInAnyOrder("refused COMPENSATED", "sleeping sleep", "asking ask");
    }

    @Test
    void close_warns_of_the_calls_that_it_leaves() throws Exception {
        var saga = saga("order")
                .step("pay", s -> s.call(PAY, it -> it).timeout(ofSeconds(20)).retries(Retries.times(1, ofDays(1))));
        Warren job = workshop.start(workshop.service().saga(saga).effect(PAY, (it, key) -> {
            throw new IllegalStateException("the bank is closed");
        }));
        for (int i = 0; i < 37; i++) {
            start(job, saga, new Order(ORDER.id() + i, null));
        }

        try (var warnings = new Warnings()) {
            job.close();
            assertThat(warnings.containing("37 calls of sagas are not done")).hasSize(1);
        }
    }

    @Test
    void close_does_not_wait_for_a_pool_to_count_them() throws Exception {
        var isExhausted = new AtomicBoolean();
        var gate = new CountDownLatch(1);
        try (var warnings = new Warnings();
                var pool = new HikariDataSource() {
                    @Override
                    public Connection getConnection() throws SQLException {
                        if (isExhausted.get() && Thread.currentThread().isVirtual()) {
                            Workshop.pass(gate);
                        }
                        return super.getConnection();
                    }
                }) {
            pool.setDataSource(workshop.database);
            Warren job = workshop.start(workshop.service()
                    .database(pool)
                    .saga(PAYOUT)
                    .effect(PAY, (it, key) -> {})
                    .effect(REPAY, (it, key) -> {}));
            isExhausted.set(true);

            job.close();

            assertThat(warnings.containing("They could not be counted")).isNotEmpty();
        }
    }

    @Test
    void a_program_whose_saga_only_makes_calls_is_crashed_at_every_boundary() throws Exception {
        String broker = workshop.vhost.amqpUri().toString();

        Crashes.atEveryBoundary(Busy.class, tables.jdbcUrl(), tables.owner(), tables.password(), broker);

        assertThat(workshop.texts("select distinct status from warren_sagas")).contains("RUNNING", "COMPLETED");
    }

    /** Starts sagas until it is halted. */
    static final class Busy {

        private Busy() {}

        public static void main(String[] arguments) throws SQLException, InterruptedException {
            var database = new HikariDataSource();
            database.setJdbcUrl(arguments[0]);
            database.setUsername(arguments[1]);
            database.setPassword(arguments[2]);
            Warren warren = Warren.service("workshop")
                    .database(database)
                    .broker(arguments[3])
                    .saga(PAYOUT)
                    .effect(PAY, (it, key) -> {})
                    .effect(REPAY, (it, key) -> {})
                    .start();
            while (true) {
                start(warren, PAYOUT, new Order(UUID.randomUUID().toString(), null));
                // Only limits the load.
                Thread.sleep(100);
            }
        }
    }
}
