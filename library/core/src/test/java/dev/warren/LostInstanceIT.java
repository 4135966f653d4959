package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Orders.Charge;
import dev.warren.Orders.Charged;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import dev.warren.local.internal.system.Command;
import dev.warren.messaging.Retries;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** An instance that stands still closes no socket. The database has no timeouts. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class LostInstanceIT {

    private static final String OPEN = """
            select pid from pg_stat_activity
            where datname = current_database() and state = 'idle in transaction' and backend_xid is not null""";

    /** Records the timeout with which each write to a table commits. */
    private static final String RECORD_TIMEOUTS = """
            create table timeouts (place text, timeout text);
            create function record_timeout() returns trigger language plpgsql as $$ begin
                insert into timeouts values (tg_table_name, current_setting('idle_in_transaction_session_timeout'));
                return null;
            end $$""";

    private static final String TRIGGER = """
            create constraint trigger record_timeout after %s on %s
            initially deferred for each row execute function record_timeout()""";

    /** Stores an effect in each kind of handler. */
    private static WarrenBuilder withHandlers(WarrenBuilder service, Runnable afterEffect) {
        return service.retries(Job.class, Retries.NONE)
                .retries(Step.class, Retries.NONE)
                .on(Job.class, store("default", afterEffect))
                .handler(
                        "concurrent",
                        Job.class,
                        it -> it.concurrency(2).transactional(store("concurrent", afterEffect)))
                .handler(
                        "batched",
                        Job.class,
                        it -> it.concurrency(1)
                                .batch(10, Duration.ofMillis(50))
                                .transactional(store("batched", afterEffect)))
                .handler("ordered", Step.class, it -> it.concurrency(1).transactional(store("ordered", afterEffect)));
    }

    private static <E> Warren.Handler<E> store(String handler, Runnable afterEffect) {
        return (event, transaction) -> {
            Workshop.store(
                    transaction, handler + " " + (event instanceof Step it ? it.number() : ((Job) event).name()));
            afterEffect.run();
        };
    }

    /** The instance that is frozen, while four handlers and a publisher of ordered events are in their transactions. */
    public static void main(String[] arguments) throws Exception {
        var pool = pool(arguments[0], arguments[1], System.getenv("PASSWORD"));
        var never = new CountDownLatch(1);
        var service = Warren.service("workshop")
                .database(pool)
                .broker(System.getenv("BROKER"))
                .publishes(Job.class, Note.class, Step.class);
        Warren warren = withHandlers(service, () -> Workshop.pass(never)).start();
        warren.awaitBroker(Await.LIMIT);
        warren.transact(it -> {
            warren.publish(it, new Job("first"));
            warren.publish(it, new Step("table", 1));
            return true;
        });
        var open = pool.getConnection();
        open.setAutoCommit(false);
        warren.publish(open, new Step("table", 99));
        // Standard input ends with the test's process.
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static HikariDataSource pool(String url, String user, String password) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername(user);
        pool.setPassword(password);
        return pool;
    }

    private static Process startOtherInstance(Workshop workshop) throws Exception {
        var command = ChildJvm.command(LostInstanceIT.class, "-Xmx128m");
        command.addAll(List.of(workshop.database.getJdbcUrl(), workshop.database.getUsername()));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PASSWORD", workshop.database.getPassword());
        builder.environment().put("BROKER", workshop.vhost.amqpUri().toString());
        Process process = builder.start();
        Thread.ofVirtual().start(() -> process.inputReader().lines().forEach(System.out::println));
        return process;
    }

    @Test
    void the_other_instance_takes_over_the_messages_and_subjects_of_a_frozen_one() throws Exception {
        try (var workshop = new Workshop()) {
            Process lost = startOtherInstance(workshop);
            try {
                await().until(() -> workshop.texts(OPEN).size() == 5);
                Command.of("sh", "-c", "kill -STOP " + lost.pid()).run();
                // The broker would do this after two missed heartbeats.
                await().until(() -> workshop.vhost.admin().closeConnections(workshop.vhost.name()) >= 2);
                workshop.start(withHandlers(workshop.service(), () -> {}));

                workshop.publish(new Job("second"));
                var publisher = Thread.ofVirtual().start(() -> {
                    try {
                        workshop.publish(new Step("table", 2));
                    } catch (Exception e) {
                        Workshop.throwUndeclared(e);
                    }
                });

                await().untilAsserted(() -> assertThat(workshop.done())
                        .containsExactlyInAnyOrder(
                                "default first",
                                "concurrent first",
                                "batched first",
                                "ordered 1",
                                "default second",
                                "concurrent second",
                                "batched second",
                                "ordered 2"));
                publisher.join();
                assertThat(workshop.meters.get("warren.handler.failures").counters())
                        .allMatch(it -> it.count() == 0);
            } finally {
                lost.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void behind_a_pooler_every_lock_has_a_lease_that_slow_code_outlives_and_no_session_keeps() throws Exception {
        var database = TestDatabase.fresh();
        try (var pooler = LocalPgBouncer.inFrontOf(database);
                var workshop =
                        new Workshop(pool(pooler.jdbcUrl(database.name()), database.owner(), database.password()))) {
            var saga = Orders.saga("paying")
                    .step(
                            "pay",
                            it -> it.publish(Charge.class, order -> new Charge(order.id(), "paying"))
                                    .completesOn(Charged.class)
                                    .timeout(Duration.ofMinutes(5)));
            var slowCalls = new AtomicInteger();
            var gate = new CountDownLatch(1);
            Warren warren = workshop.start(withHandlers(Orders.service(workshop, saga), () -> {})
                    .on(Charge.class, (charge, transaction) -> transaction.publish(new Charged(charge.order(), "")))
                    .handler("outside", Job.class, it -> it.nonTransactional((job, message) -> {}))
                    .handler(
                            "slow",
                            Note.class,
                            it -> it.concurrency(1).transactional((note, transaction) -> {
                                slowCalls.incrementAndGet();
                                Workshop.pass(gate);
                                Workshop.store(transaction, "slow");
                            })));
            workshop.execute(RECORD_TIMEOUTS);
            workshop.execute(TRIGGER.formatted("update or delete", "outbox"));
            workshop.execute(TRIGGER.formatted("insert or update", "warren_sagas"));
            for (String table : List.of("inbox", "ordered_subjects", "publishing")) {
                workshop.execute(TRIGGER.formatted("insert or update or delete", table));
            }

            workshop.publish(new Note("slow"));
            Orders.start(warren, saga, Orders.ORDER);
            warren.transact(it -> warren.publishAt(Instant.now(), it, new Job("claimed")));
            try (var slowPublisher = workshop.database.getConnection()) {
                slowPublisher.setAutoCommit(false);
                warren.publish(slowPublisher, new Step("shelf", 1));
                workshop.publish(Workshop.jobs(10));
                await().pollInterval(Duration.ofSeconds(1))
                        .until(() -> workshop.texts(OPEN + " and xact_start < now() - interval '23 seconds'")
                                        .size()
                                == 2);
                slowPublisher.commit();
            } finally {
                gate.countDown();
            }

            await().untilAsserted(() -> assertThat(workshop.done()).hasSize(3 * 11 + 2));
            Orders.awaitPosition(warren, "paying", "4711", "COMPLETED");
            assertThat(slowCalls).hasValue(1);
            assertThat(workshop.texts("select distinct place || ' ' || timeout from timeouts"))
                    .containsExactlyInAnyOrder(
                            "inbox 20s", "outbox 20s", "ordered_subjects 20s", "publishing 20s", "warren_sagas 20s");
            // The pooler hands out its sessions in turn.
            for (int i = 0; i < 40; i++) {
                assertThat(workshop.texts("show idle_in_transaction_session_timeout"))
                        .containsExactly("0");
            }
        }
    }
}
