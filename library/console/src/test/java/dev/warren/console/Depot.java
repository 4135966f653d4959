package dev.warren.console;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.fixtures.DatabaseTemplate;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.Each;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** A service whose orders have ids such as A-4711, with a console for each instance. */
final class Depot implements AutoCloseable {

    record OrderId(String value) {}

    @Event("depot.placed.v1")
    record Placed(String order, String failure) {}

    @Event("depot.invoiced.v1")
    record Invoiced(OrderId order) {}

    @Event(value = "depot.counted.v1", ordered = true)
    record Counted(String order, boolean readable) {}

    @Event("depot.reminder.v1")
    record Reminder(long order) {}

    @Event("depot.imported.v1")
    record Imported(String order, int quantity) {}

    record Sale(String order, List<String> lines) {}

    private static final Effect<String> SHIP = Effect.named("ship");
    private static final Effect<Sale> CHARGE = Effect.named("charge");
    private static final SagaDefinition<Sale> SALE = SagaDefinition.of("sale", Sale.class, Sale::order)
            .step("pay", s -> s.call(CHARGE, it -> it).timeout(ofMinutes(1)).pivot())
            .forEach(
                    "ship",
                    Sale::lines,
                    line -> line,
                    s -> s.call(SHIP, Each::item).timeout(ofMinutes(1)));

    /** The update keeps a service from taking the age of the template for an outage. */
    private static final DatabaseTemplate MIGRATED =
            new DatabaseTemplate(Depot::migrate, "update publishing set last_at = now()");

    final TestVhost vhost = TestBroker.freshVhost();
    final HikariDataSource database = (HikariDataSource) MIGRATED.copy().pool();
    final Set<String> packed = ConcurrentHashMap.newKeySet();
    final AtomicBoolean isRepaired = new AtomicBoolean();
    final AtomicBoolean isCarrierSilent = new AtomicBoolean();

    private final List<AutoCloseable> running = new ArrayList<>();

    /** One running instance. */
    record Instance(Warren warren, Client client) {

        JsonNode get(String route) throws IOException {
            return accepted(client.get("/api/" + route));
        }

        /** Repeats a search or a request for groups until its result is complete. */
        JsonNode getIndexed(String route) {
            return await().pollDelay(Duration.ZERO)
                    .until(
                            () -> get(route),
                            it -> !it.get("warnings").toString().contains("still being indexed"));
        }

        JsonNode post(String route) throws IOException {
            return accepted(client.post("/api/" + route, ""));
        }

        private static JsonNode accepted(Client.Response response) throws IOException {
            assertThat(response.status()).as(response.body()).isEqualTo(200);
            return response.json();
        }

        void publish(Stream<?> events) throws SQLException {
            warren.transact(transaction -> {
                for (Object event : events.toList()) {
                    warren.publish(transaction, event);
                }
                return events;
            });
        }

        void sell(String order) throws SQLException {
            warren.transact(it -> warren.startSaga(it, SALE, new Sale(order, List.of("pen", "ink"))));
        }
    }

    private static void migrate(TestDatabase template) throws SQLException {
        try (var pool = (HikariDataSource) template.pool()) {
            new Migrations(pool, new MigrationsConfiguration(null, null, false, false, false, null)).run();
        }
    }

    Instance start() throws IOException, InterruptedException {
        Warren warren = Warren.service("depot")
                .database(database)
                .broker(vhost.amqpUri().toString())
                .set("messaging.dead-letters.redrive-rate", 1000)
                .publishes(Placed.class, Invoiced.class, Counted.class, Reminder.class)
                .handler(
                        "pack",
                        Placed.class,
                        h -> h.retries(Retries.NONE).transactional((order, transaction) -> {
                            failUnless(order.failure().isEmpty(), order.failure());
                            packed.add(order.order());
                        }))
                .handler(
                        "invoice",
                        Invoiced.class,
                        h -> h.retries(Retries.times(3, ofHours(6)))
                                .transactional((order, transaction) -> failUnless(false, "the printer is offline")))
                .handler(
                        Counted.class,
                        h -> h.retries(Retries.NONE)
                                .transactional((count, transaction) ->
                                        failUnless(count.readable(), "the count is unreadable")))
                .consumes(Imported.class, from -> from.exchange("amq.topic", "imports"))
                .handler(
                        Imported.class,
                        h -> h.retries(Retries.NONE)
                                .transactional((order, transaction) -> failUnless(false, "the importer is offline")))
                .saga(SALE)
                .effect(CHARGE, (sale, key) -> {})
                .effect(SHIP, (line, key) -> {
                    if (isCarrierSilent.get()) {
                        throw new IllegalStateException("the carrier does not answer");
                    }
                    if (!isRepaired.get()) {
                        throw new NonRetryableException("the carrier refuses the login");
                    }
                })
                .start();
        running.add(warren);
        warren.awaitBroker(Await.LIMIT);
        ConsoleServer server = WarrenConsole.of(warren).listen(0);
        running.add(server);
        return new Instance(warren, Client.of(server.uri().getPort()).changing());
    }

    private void failUnless(boolean isGood, String reason) {
        if (!isGood && !isRepaired.get()) {
            throw new IllegalStateException(reason);
        }
    }

    long count(String rows) throws SQLException {
        return Sql.select(database, "select count(*) from " + rows, row -> row.number("count"))
                .getFirst();
    }

    void execute(String sql, Object... values) throws SQLException {
        Sql.transact(database, it -> Sql.update(it, sql, values));
    }

    void awaitParked(int deadLetters) {
        await().until(() -> count("dead_letters where status = 'PARKED'"), it -> it == deadLetters);
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable it : running.reversed()) {
            it.close();
        }
        database.close();
        vhost.close();
    }
}
