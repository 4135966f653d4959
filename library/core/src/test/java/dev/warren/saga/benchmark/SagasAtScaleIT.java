package dev.warren.saga.benchmark;

import static dev.warren.saga.Trips.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Sagas;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.ReplyMatching;
import dev.warren.saga.Trips.*;
import dev.warren.saga.WaitingSagas;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Prints how long an operator and a release wait when a million instances are stored.
 *
 * <p>Run it with {@code -Dwarren.benchmark=true -Dtest.flags=-XX:TieredStopAtLevel=4}. The figures are medians of seven
 * calls. On two virtual cores, with 10,000 and with 1,000,000 waiting instances, {@code waiting()} and a page of 100
 * took 4 and 12 ms (18 ms before the first vacuum, and up to 0.5 s for the first call), and {@code checkSagas()} 0.2
 * and 16 s. A start and a stop took at most 1.4 s, against 1.3 s with three instances.
 */
@EnabledIfSystemProperty(named = "warren.benchmark", matches = "true", disabledReason = "it only measures")
class SagasAtScaleIT {

    private static final int STORED = Integer.getInteger("warren.sagas", 1_000_000);

    /** Copies the three waiting samples, or the completed one. Ascending keys make that several times faster. */
    private static final String COPY = """
            insert into warren_sagas
            select saga, id::text, status, step, since + later, deadline + interval '1 day' + later, expires_at + later,
                subject, erased, replace(data::text, key, id::text)::json, progress, trace, history
            from generate_series(1, ?) as n
            join samples on number = case when n % ? = 0 then n % 3 else 3 end,
            lateral (select lpad(to_hex(n), 32, '0')::uuid as id, n * interval '1 ms' as later) as new""";

    @AutoClose
    private final TestVhost vhost = TestBroker.freshVhost();

    @AutoClose
    private final HikariDataSource database =
            (HikariDataSource) TestDatabase.fresh().pool();

    private final CountDownLatch copied = new CountDownLatch(1);

    private WarrenBuilder service() {
        return Warren.service("agency")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .saga(TRIP.matchReplies(ReplyMatching.FINAL_EVENTS_BY_KEY))
                .publishes(RoomReserved.class, FlightBooked.class)
                .effect(CHARGE, (trip, key) -> {
                    if (trip.id().equals(new UUID(0, 2))) {
                        copied.await();
                    }
                })
                .effect(REFUND, (trip, key) -> {});
    }

    @Test
    void the_waiting_list_and_the_release_check_are_timed() throws Exception {
        try (Warren warren = service().start()) {
            storeSamples(warren);
            time("start and stop with three instances", 7, this::restart);
            for (int oneIn : List.of(1, 100)) {
                execute("truncate warren_sagas cascade");
                Sql.transact(database, it -> Sql.update(it, COPY, STORED, oneIn));
                System.out.printf("%s instances, of which %s wait%n", STORED, STORED / oneIn);
                time("waiting list and first page, before vacuum", 7, () -> firstPage(warren.sagas()));
                execute("vacuum analyze warren_sagas");
                time("waiting list and first page", 7, () -> firstPage(warren.sagas()));
                time("start and stop", 7, this::restart);
                time(
                        "release check",
                        1,
                        () -> assertThat(service().checkSagas()).hasSize(0));
            }
        }
    }

    private Warren restart() throws InterruptedException {
        try (Warren warren = service().start()) {
            return warren;
        }
    }

    /** Leaves one instance in each step and completes a fourth. */
    private void storeSamples(Warren warren) throws Exception {
        warren.awaitBroker(Await.LIMIT);
        for (int replies : List.of(0, 1, 2, 3)) {
            var id = new UUID(0, replies);
            Sql.transact(database, transaction -> {
                for (Object reply : List.of(new RoomReserved(id, "12"), new FlightBooked(id))
                        .subList(0, Math.min(replies, 2))) {
                    warren.publish(transaction, reply);
                }
                return warren.startSaga(transaction, TRIP, new Trip(id, 100, null));
            });
        }
        await().untilAsserted(() -> assertThat(warren.sagas().waiting())
                .map(it -> it.count() + " " + it.step())
                .containsExactly("1 flight", "1 pay", "1 room"));
        execute("create table samples as select *, right(key, 1)::int as number from warren_sagas");
        copied.countDown();
        await().until(() -> warren.sagas().waiting().size() == 2);
    }

    private static Object firstPage(Sagas sagas) throws SQLException {
        List<WaitingSagas> groups = sagas.waiting();
        assertThat(groups).hasSize(3);
        return assertThat(sagas.list(groups.getFirst(), null, 100)).hasSize(100);
    }

    private void time(String what, int times, Callable<?> work) throws Exception {
        var millis = new ArrayList<Long>();
        var jvm = CpuTime.ofThisJvm();
        var server = CpuTime.ofServer(database);
        for (int i = 0; i < times; i++) {
            long began = System.nanoTime();
            work.call();
            millis.add((System.nanoTime() - began) / 1_000_000);
        }
        long median = millis.stream().sorted().toList().get(times / 2);
        System.out.printf(
                "  %s: %s ms, the median of %s; mean CPU-ms: JVM %.0f, database %.0f%n",
                what, median, millis, jvm.millisPer(times), server.millisPer(times));
    }

    private void execute(String statement) throws SQLException {
        try (var connection = database.getConnection()) {
            Sql.update(connection, statement);
        }
    }
}
