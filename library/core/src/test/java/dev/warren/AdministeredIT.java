package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.system.Secrets;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.messaging.requests.Request;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service that may make neither tables nor queues, among publishers that know nothing of Warren. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AdministeredIT {

    @Event(value = "invoice.paid.v1", aliases = "com.example.InvoicePaid")
    record Paid(String invoice) {}

    @Event("books.overdue.v1")
    record Overdue(String invoice) {}

    private static final Request<Paid, Instant> WHEN = new Request<>("invoice.when.v1", Paid.class, Instant.class);

    private final TestVhost vhost = TestBroker.freshVhost();
    private final HikariDataSource rowsOnly = new HikariDataSource();
    private final List<String> reminded = new CopyOnWriteArrayList<>();
    private volatile boolean failing;
    private Warren books;

    @BeforeAll
    void open() throws Exception {
        var database = TestDatabase.fresh();
        try (var owner = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password())) {
            Sql.update(owner, Tables.script("0") + "create table paid (invoice text)");
        }
        rowsOnly.setJdbcUrl(database.jdbcUrl());
        rowsOnly.setUsername(database.user());
        rowsOnly.setPassword(database.password());
        var service = Warren.service("books")
                .on(Paid.class, (paid, transaction) -> {
                    if (failing) {
                        throw new IllegalStateException("not now");
                    }
                    Sql.update(transaction.connection(), "insert into paid values (?)", paid.invoice());
                })
                .handler(
                        "reminders",
                        Overdue.class,
                        it -> it.concurrency(2)
                                .retries(Retries.times(1, Duration.ofMillis(10)))
                                .nonTransactional((overdue, message) -> {
                                    if (message.attempt() == 1) {
                                        throw new IllegalStateException("not at first");
                                    }
                                    reminded.add(overdue.invoice());
                                }))
                .publishes(Overdue.class)
                .retries(Paid.class, Retries.times(1, Duration.ofSeconds(1)))
                .answers(WHEN, paid -> Instant.EPOCH);
        String password = Secrets.newPassword();
        vhost.admin().importDefinitions(service.definitions(vhost.name()));
        vhost.admin().putUser("books", password, "management");
        var broker = vhost.admin().connections(vhost.host(), vhost.port(), vhost.name());
        broker.setUsername("books");
        broker.setPassword(password);
        books = service.database(rowsOnly)
                .broker(broker)
                .meterRegistry(new SimpleMeterRegistry())
                .start();
        books.awaitBroker(Await.LIMIT);
    }

    @AfterAll
    void close() throws InterruptedException {
        books.close();
        rowsOnly.close();
        vhost.admin().deleteUser("books");
        vhost.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            alias | "type": "com.example.InvoicePaid", "id": "A-17"
            ours  | "type": "invoice.paid.v1", "id": "01900000-0000-7000-8000-000000000001", "sequence": "1"
            """)
    void an_event_of_another_sdk_is_retried_as_its_type_says_redriven_and_handled_once(
            String invoice, String attributes) throws Exception {
        failing = true;
        publish(attributes, invoice);
        var letter = await().until(
                        () -> books.deadLetters().list(Filter.PARKED, Optional.empty(), 1), it -> !it.isEmpty())
                .getFirst();
        assertThat(letter.reason()).contains("not now");
        assertThat(letter.attempts()).isEqualTo(2);

        failing = false;
        assertThat(books.deadLetters().forecast(Filter.PARKED)).hasToString("1 of 1 would be handled");
        books.deadLetters().redrive(letter.id(), false, "somebody");
        publish(attributes, invoice);
        await().until(() -> books.deadLetters().find(letter.id()).status() == DeadLetter.Status.HANDLED);
        publish(attributes, invoice);
        publish("\"type\": \"com.example.InvoicePaid\", \"id\": \"after %s\"".formatted(invoice), "after " + invoice);

        var paid = await().until(
                        () -> Sql.select(rowsOnly, "select * from paid", row -> row.text("invoice")),
                        it -> it.contains("after " + invoice));
        assertThat(paid).containsOnlyOnce(invoice);
    }

    @Test
    void the_imported_rights_suffice_for_a_handler_with_its_own_queue_and_retries() throws Exception {
        Sql.transact(rowsOnly, it -> {
            books.publish(it, new Overdue("A-2"));
            return true;
        });

        await().untilAsserted(() -> assertThat(reminded).containsExactly("A-2"));
    }

    @Test
    void it_asks_answers_and_is_found_in_the_registry() {
        books.registry().announce("127.0.0.1", 8080, "1", List.of());

        await().ignoreException(ExecutionException.class)
                .until(
                        () -> books.ask(WHEN, new Paid("A-1"), Duration.ofSeconds(5))
                                .get(),
                        Instant.EPOCH::equals);
        await().untilAsserted(() -> assertThat(books.registry().instances())
                .extracting(it -> it.service())
                .containsExactly("books"));
    }

    @Test
    void the_script_of_an_upgrade_holds_what_is_new_alone() throws Exception {
        assertThat(Tables.script("6")).contains("create table held_events").doesNotContain("create table caught_up");
        assertThatThrownBy(() -> Tables.script("999")).hasMessageContaining("but was 999");
    }

    private void publish(String attributes, String invoice) throws Exception {
        String event = """
                {"specversion": "1.0", "source": "/billing", %s, "data": {"invoice": "%s"}}""".formatted(attributes, invoice);
        var structured = new BasicProperties.Builder()
                .contentType("application/cloudevents+json")
                .build();
        try (var connection = vhost.admin()
                        .connections(vhost.host(), vhost.port(), vhost.name())
                        .newConnection();
                var channel = connection.createChannel()) {
            channel.confirmSelect();
            channel.basicPublish("", "books.events", structured, event.getBytes(StandardCharsets.UTF_8));
            channel.waitForConfirmsOrDie();
        }
    }
}
