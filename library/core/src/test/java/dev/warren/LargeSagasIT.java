package dev.warren;

import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Order;
import dev.warren.local.Await;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** 260 instances of 300 kB exceed both a batch and the heap of the service that checks, forecasts and ends them. */
@Tag("slow")
class LargeSagasIT {

    private static final SagaDefinition<Order> SAGA =
            saga("order").step("pay", s -> s.completesOn(Charged.class).timeout(ofHours(1)));

    /** The service needs about 15 seconds of CPU time, and gets less than a fifth of a core in the full test run. */
    private static final Duration LIMIT = Await.LIMIT.multipliedBy(5);

    @AutoClose
    private final Workshop workshop = new Workshop();

    LargeSagasIT() throws SQLException {}

    @Test
    void the_release_check_a_forecast_and_a_burst_of_deadlines_need_little_memory(@TempDir Path folder)
            throws Exception {
        try (Warren warren = workshop.start(service(workshop, SAGA))) {
            start(warren, SAGA, new Order("4711", "x".repeat(300_000)));
        }
        workshop.execute("""
                insert into warren_sagas (saga, key, status, step, since, deadline, data, progress, history)
                select saga, key || n, status, step, since, deadline,
                    replace(data::text, key, key || n)::json, progress, history
                from warren_sagas, generate_series(1, 260) as n""");
        var pool = workshop.database;
        var command = ChildJvm.command(LargeSagasIT.class, "-Xmx60m", "-XX:+ExitOnOutOfMemoryError");
        command.addAll(List.of(
                pool.getJdbcUrl(),
                pool.getUsername(),
                pool.getPassword(),
                workshop.vhost.amqpUri().toString()));
        Path log = folder.resolve("log");
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().atMost(LIMIT).until(() -> !process.isAlive());
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
        assertThat(workshop.texts("select distinct status from warren_sagas")).containsExactly("COMPENSATED");
    }

    public static void main(String[] arguments) throws Exception {
        var database = new HikariDataSource();
        database.setJdbcUrl(arguments[0]);
        database.setUsername(arguments[1]);
        database.setPassword(arguments[2]);
        try (database;
                Warren warren = Warren.service("workshop")
                        .database(database)
                        .broker(arguments[3])
                        .saga(SAGA)
                        .start()) {
            assertThat(warren.sagas()
                            .forecast(warren.sagas().waiting().getFirst())
                            .instances())
                    .isEqualTo(261);
            Sql.transact(database, it -> Sql.update(it, """
                    update warren_sagas set deadline = now(), progress = regexp_replace(progress::text, '"due":\\d+', '"due":1')::json"""));
            await().atMost(Await.LIMIT).until(() -> warren.sagas().waiting().isEmpty());
        }
    }
}
