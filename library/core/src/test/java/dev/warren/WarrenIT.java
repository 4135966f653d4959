package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.system.Ports;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.baggage.Baggage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** A shop and its dispatch, each with a database of its own, on a broker where nobody has prepared anything. */
@Tag("broker-version")
class WarrenIT {

    @Event("order.placed.v1")
    record OrderPlaced(UUID order, String item) {}

    @Event("parcel.sent.v1")
    record ParcelSent(UUID order, String item) {}

    private static final BlockingQueue<ParcelSent> SENT = new LinkedBlockingQueue<>();

    private static volatile String tenant;
    private static TestVhost vhost;
    private static DataSource orders;
    private static DataSource parcels;
    private static Warren shop;
    private static Warren dispatch;

    /** Of dispatch, whose transactions are managed by somebody else, as jOOQ or Spring do it: each belongs to its thread. */
    private static final ThreadLocal<Connection> PACKING = new ThreadLocal<>();

    @BeforeAll
    static void open() throws Exception {
        vhost = TestBroker.freshVhost();
        orders = database("create table orders (id uuid primary key, parcel text)");
        parcels = database("create table parcels (item text primary key)");
        shop = service("shop", orders)
                .publishes(OrderPlaced.class)
                .on(ParcelSent.class, (parcel, transaction) -> {
                    Sql.update(
                            transaction.connection(),
                            "update orders set parcel = ? where id = ?",
                            parcel.item(),
                            parcel.order());
                    tenant = Baggage.current().getEntryValue("tenant");
                    SENT.add(parcel);
                })
                .start();
        dispatch = service("dispatch", parcels)
                .transactions(WarrenIT::inTransaction)
                .set("messaging.topology.journal", false)
                .set("messaging.encoding", "cbor")
                .publishes(ParcelSent.class)
                .on(OrderPlaced.class, (order, transaction) -> pack(order))
                .start();
        shop.awaitBroker(Await.LIMIT);
        dispatch.awaitBroker(Await.LIMIT);
    }

    private static void inTransaction(Sql.Work<?> work) throws SQLException {
        Sql.transact(parcels, transaction -> {
            PACKING.set(transaction);
            try {
                return work.in(transaction);
            } finally {
                PACKING.remove();
            }
        });
    }

    /** Knows nothing of its being called for an event, and throws as libraries over JDBC do. */
    private static void pack(OrderPlaced order) {
        if (order.item().isEmpty()) {
            throw new NonRetryableException("nothing cannot be sent");
        }
        try {
            Sql.update(PACKING.get(), "insert into parcels (item) values (?)", order.item());
            dispatch.publish(PACKING.get(), new ParcelSent(order.order(), order.item()));
        } catch (SQLException e) {
            throw new IllegalStateException("not packed", e);
        }
    }

    private static WarrenBuilder service(String name, DataSource database) {
        return Warren.service(name)
                .database(database)
                .broker(vhost.amqpUri().toString())
                .meterRegistry(new SimpleMeterRegistry());
    }

    private static DataSource database(String tables) throws SQLException {
        var pool = TestDatabase.fresh().pool();
        try (var connection = pool.getConnection()) {
            Sql.update(connection, tables);
        }
        return pool;
    }

    @AfterAll
    static void close() throws InterruptedException {
        shop.close();
        dispatch.close();
        vhost.close();
    }

    @Test
    void an_order_and_its_event_are_committed_together_or_not_at_all() throws Exception {
        UUID order = UUID.randomUUID();
        try (var transaction = orders.getConnection()) {
            transaction.setAutoCommit(false);
            Sql.update(transaction, "insert into orders (id) values (?)", UUID.randomUUID());
            shop.publish(transaction, new OrderPlaced(UUID.randomUUID(), "never ordered"));
            transaction.rollback();
            Sql.update(transaction, "insert into orders (id) values (?)", order);
            shop.publish(transaction, new OrderPlaced(order, "book"));
            transaction.commit();
        }

        assertThat(sent()).isEqualTo(new ParcelSent(order, "book"));
        await().untilAsserted(() ->
                assertThat(texts(orders, "select parcel from orders")).containsExactly("book"));
        assertThat(texts(parcels, "select item from parcels")).contains("book").doesNotContain("never ordered");
    }

    @Test
    void what_cannot_be_handled_waits_as_a_dead_letter_until_it_can() throws Exception {
        place("pen");
        assertThat(sent().item()).isEqualTo("pen");
        place("pen");
        place("");
        place("ink");

        assertThat(sent().item()).isEqualTo("ink");
        await().until(() -> dispatch.deadLetters().parked() == 2);
        var letters = dispatch.deadLetters().list(Filter.PARKED, Optional.empty(), 10);
        assertThat(letters)
                .extracting(DeadLetter::reason)
                .anyMatch(it -> it.contains("parcels_pkey"))
                .anyMatch(it -> it.contains("nothing cannot be sent"));

        try (var connection = parcels.getConnection()) {
            Sql.update(connection, "delete from parcels where item = 'pen'");
        }
        assertThat(dispatch.deadLetters().forecast(Filter.PARKED))
                .asString()
                .startsWith("1 of 2 would be handled; 1 would fail again:")
                .endsWith("nothing cannot be sent");
        assertThat(texts(parcels, "select item from parcels")).doesNotContain("pen");
        for (var letter : letters) {
            dispatch.deadLetters().redrive(letter.id(), false, "somebody");
        }
        assertThat(sent().item()).isEqualTo("pen");
    }

    @Test
    void the_journal_is_left_out_by_whoever_does_not_want_it() {
        assertThat(vhost.admin().bindings(vhost.name()))
                .filteredOn(it -> it.destination().equals("events.journal"))
                .extracting(it -> it.routingKey())
                .contains("order.placed.v1")
                .doesNotContain("parcel.sent.v1");
    }

    private static ParcelSent sent() throws InterruptedException {
        return SENT.poll(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void what_would_not_be_safe_is_refused_in_words() throws Exception {
        try (var connection = orders.getConnection()) {
            assertThatThrownBy(() -> shop.publish(connection, new OrderPlaced(UUID.randomUUID(), "book")))
                    .hasMessageContaining("setAutoCommit(false)");
            connection.setAutoCommit(false);
            assertThatThrownBy(() -> shop.publish(connection, new ParcelSent(UUID.randomUUID(), "book")))
                    .hasMessageContaining("publishes(ParcelSent.class)");
            connection.rollback();
        }
    }

    @Test
    void what_is_said_anywhere_in_a_handler_names_the_event_that_caused_it() throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(vhost.amqpUri());
        try (var connection = factory.newConnection();
                var channel = connection.createChannel()) {
            String queue = channel.queueDeclare().getQueue();
            channel.queueBind(queue, "order.events", "#");
            channel.queueBind(queue, "parcel.events", "#");
            place("cup");

            var placed = await().until(() -> channel.basicGet(queue, true), Objects::nonNull);
            var sent = await().until(() -> channel.basicGet(queue, true), Objects::nonNull);
            assertThat(sent.getProps().getHeaders().get("cloudEvents:causationid"))
                    .hasToString(placed.getProps().getMessageId());
            assertThat(sent().item()).isEqualTo("cup");
        }
    }

    @Test
    void what_is_missing_or_contradicts_is_said_before_anything_starts() {
        assertThatThrownBy(
                        () -> Warren.service("shop").broker("amqp://localhost").start())
                .hasMessage("shop has no database. Call .database(…) before .start()");
        assertThatThrownBy(() -> Warren.service("shop").broker("localhost"))
                .hasMessageContaining("amqp://user:password@host:5672/vhost");
        assertThatThrownBy(() -> service("shop", orders).publishes(String.class).start())
                .hasMessageContaining("java.lang.String cannot be an event");
        assertThatThrownBy(() -> service("shop", orders)
                        .retries(ParcelSent.class, Retries.NONE)
                        .start())
                .hasMessageContaining("shop has no handler for [parcel.sent.v1]");
        var nowhere = new PGSimpleDataSource();
        nowhere.setPortNumbers(new int[] {Ports.anyFree()});
        // On a busy machine it may not have tried yet.
        await().untilAsserted(() -> assertThatThrownBy(() -> service("shop", nowhere)
                        .startupTimeout(Duration.ofMillis(100))
                        .start())
                .hasMessageStartingWith("shop cannot start: database migrations cannot be applied: Connection"));
        assertThatThrownBy(() -> service("shop", orders).set("messaging.batchsize", 1))
                .hasMessage("Unknown setting: messaging.batchsize");
        assertThatThrownBy(() -> service("shop", orders).set("messaging.batch-size", "many"))
                .hasMessage("messaging.batch-size must be of type Integer but was many");
    }

    @Test
    void baggage_goes_from_a_publisher_through_one_handler_to_the_next() throws Exception {
        try (var withBaggage = Baggage.builder().put("tenant", "acme").build().makeCurrent()) {
            place("suitcase");
        }
        assertThat(sent().item()).isEqualTo("suitcase");
        assertThat(tenant).isEqualTo("acme");

        place("handbag");
        assertThat(sent().item()).isEqualTo("handbag");
        assertThat(tenant).isNull();
    }

    private static void place(String item) throws SQLException {
        Sql.transact(orders, transaction -> {
            shop.publish(transaction, new OrderPlaced(UUID.randomUUID(), item));
            return item;
        });
    }

    private static List<String> texts(DataSource database, String query) throws SQLException {
        String column = query.split(" ")[1];
        return Sql.select(database, query, row -> row.text(column));
    }
}
