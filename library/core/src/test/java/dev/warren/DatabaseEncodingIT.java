package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.PAY;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.saga;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Orders.Order;
import dev.warren.Workshop.Job;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.servers.TestFolders;
import dev.warren.local.internal.system.Ports;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.saga.Effect;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services on databases whose encoding is not UTF8. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class DatabaseEncodingIT {
    private static final String PARCEL = "📦";
    private static final String ESCAPED_PARCEL = "\\ud83d\\udce6";
    private static final AtomicInteger NEXT = new AtomicInteger();
    private static LocalPostgres server;

    @BeforeAll
    static void start(@TempDir Path folder) throws SQLException {
        server = LocalPostgres.in(folder.resolve("server"), TestFolders.postgresPrograms())
                .start(Ports.anyFree());
        administer("create role workshop login password 'secret'");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"LATIN1", "SQL_ASCII"})
    void the_check_names_the_encoding_and_the_remedy(String encoding) throws Exception {
        try (var shop = workshop(encoding)) {
            assertThat(shop.service().check())
                    .filteredOn(it -> it.startsWith("DATABASE_ENCODING: "))
                    .singleElement()
                    .asString()
                    .contains(encoding, "UTF8");
        }
    }

    @ParameterizedTest
    @CsvSource({"LATIN1, Müller", "WIN1252, 5 €", "EUC_JP, 注文"})
    void a_dead_letter_is_stored_with_escapes_only_if_the_encoding_lacks_a_character(String encoding, String text)
            throws Exception {
        try (var shop = workshop(encoding)) {
            shop.start(shop.service().on(Job.class, (job, transaction) -> {
                throw new NonRetryableException("no " + job.name());
            }));

            shop.publish(new Job(PARCEL), new Job(text));

            assertThat(shop.awaitDeadLetters(2))
                    .map(DeadLetter::reason)
                    .anyMatch(it -> it.endsWith("no " + ESCAPED_PARCEL))
                    .anyMatch(it -> it.endsWith("no " + text));
        }
    }

    @Test
    void a_message_with_such_an_id_and_type_is_parked_and_keeps_its_properties() throws Exception {
        var broker = new ConnectionFactory();
        try (var shop = workshop("LATIN1")) {
            Warren warren = shop.start(shop.service().on(Job.class, (job, transaction) -> {}));
            broker.setUri(shop.vhost.amqpUri());
            var properties =
                    new BasicProperties.Builder().messageId(PARCEL).type(PARCEL).build();
            try (var connection = broker.newConnection()) {
                connection.createChannel().basicPublish("", "workshop.events", properties, new byte[0]);
            }

            DeadLetter letter = shop.awaitDeadLetters(1).getFirst();
            assertThat(letter.messageId()).isEqualTo(ESCAPED_PARCEL);
            assertThat(letter.properties().getMessageId()).isEqualTo(PARCEL);

            warren.deadLetters().discard(letter.id(), "unknown", "operator");
            shop.awaitDeadLetters(0);
        }
    }

    @Test
    void a_saga_stores_data_and_results_that_the_encoding_lacks_but_not_such_a_key() throws Exception {
        try (var shop = workshop("LATIN1")) {
            var quote = Effect.<Order, String>returning("quote", String.class);
            var saga = saga("pay")
                    .step(
                            "quote",
                            s -> s.call(quote, it -> it, (it, price) -> new Order(it.id(), it.note() + price))
                                    .timeout(Duration.ofMinutes(5)))
                    .onSuccess(Job.class, it -> new Job(it.note()));
            var notes = new CopyOnWriteArrayList<String>();
            Warren warren = shop.start(Orders.service(shop, saga)
                    .effect(quote.handledBy((order, key) -> " 5 €"))
                    .on(Job.class, (it, transaction) -> notes.add(it.name())));

            assertThatThrownBy(() -> Orders.start(warren, saga, new Order(PARCEL, null)))
                    .hasMessageContaining("LATIN1");
            Orders.start(warren, saga, new Order("4711", PARCEL));

            await().untilAsserted(() -> assertThat(notes).containsExactly(PARCEL + " 5 €"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"LATIN1", "SQL_ASCII"})
    void a_saga_keeps_the_reason_of_a_failed_call(String encoding) throws Exception {
        try (var shop = workshop(encoding)) {
            var saga = saga("pay").step("call", s -> s.call(PAY, it -> it).timeout(Duration.ofMinutes(5)));
            Warren warren = shop.start(Orders.service(shop, saga).effect(PAY, (order, key) -> {
                throw new NonRetryableException("no " + PARCEL);
            }));

            Orders.start(warren, saga, ORDER);

            await().untilAsserted(() ->
                    assertThat(Orders.find(warren, "pay", "4711").reason()).contains("no " + PARCEL));
        }
    }

    @Test
    void a_history_that_sql_ascii_has_cut_within_a_character_can_be_read() throws Exception {
        try (var shop = workshop("SQL_ASCII")) {
            var saga = saga("pay").step("call", s -> s.call(PAY, it -> it).timeout(Duration.ofMinutes(5)));
            Warren warren = shop.start(Orders.service(shop, saga).effect(PAY, (order, key) -> {}));
            Orders.start(warren, saga, ORDER);
            var history = awaitPosition(warren, "pay", "4711", "COMPLETED").history();

            shop.execute("update warren_sagas set history = right('ü', 1) || history");

            assertThat(Orders.find(warren, "pay", "4711").history()).isEqualTo(history);
        }
    }

    private static Workshop workshop(String encoding) throws SQLException {
        String name = "encoded_" + NEXT.incrementAndGet();
        administer("create database %s owner workshop encoding '%s' template template0".formatted(name, encoding));
        var pool = new HikariDataSource();
        pool.setJdbcUrl(server.jdbcUrl(name));
        pool.setUsername("workshop");
        pool.setPassword("secret");
        pool.setMinimumIdle(0);
        return new Workshop(pool);
    }

    private static void administer(String sql) throws SQLException {
        try (var superuser = server.connectAsSuperuser("postgres")) {
            Sql.update(superuser, sql);
        }
    }
}
