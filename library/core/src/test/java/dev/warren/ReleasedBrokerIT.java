package dev.warren;

import static dev.warren.ReleasedLibrary.FORMAT_5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.ReleasedDepot.Crate;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker that the released library has set up keeps working, and can be brought up to date as the Javadoc of the definitions says. */
@Order(1)
@Tag("slow")
class ReleasedBrokerIT {
    private static final List<String> RETRY_QUEUES =
            List.of("depot.events.retry.1s", "depot.events.retry.10s", "depot.events.retry.60s");

    /** Format 5 has these for the whole virtual host. Later formats have one policy for each queue. */
    private static final List<String> SHARED_POLICIES = List.of("requests", "events", "journal");

    @AutoClose
    private static ReleaseJvm released;

    private final TestVhost vhost = TestBroker.freshVhost();
    private final TestDatabase tables = TestDatabase.fresh();
    private final HikariDataSource database = (HikariDataSource) tables.pool();
    private BrokerSetup broker;

    @BeforeAll
    static void launch() throws Exception {
        released = new ReleaseJvm();
    }

    @BeforeEach
    void open() throws Exception {
        broker = new BrokerSetup(vhost);
        Sql.transact(database, it -> Sql.update(it, ReleasedDepot.TABLES));
    }

    @AfterEach
    void close() {
        broker.close();
        database.close();
        vhost.close();
    }

    @ParameterizedTest(name = "{0}, imported: {1}")
    @CsvSource({
        "FORMAT_5, true",
        "FORMAT_5, false",
        "FORMAT_6, true",
        "FORMAT_6, false",
        "FORMAT_8, true",
        "FORMAT_8, false",
        "FORMAT_10, true",
        "FORMAT_10, false",
        "FORMAT_10_WITH_ADDITIONS, true",
        "FORMAT_10_WITH_ADDITIONS, false",
        // Formats 11 to 13 have the same topology, consumers and outbox, so the last stands for all three.
        "FORMAT_13, true",
        "LATEST, true",
        "LATEST, false"
    })
    void its_queues_are_used_before_and_after_the_policies_are_replaced(ReleasedLibrary release, boolean imported)
            throws Exception {
        String uri = imported ? importDefinitionsOf(release) : vhost.amqpUri().toString();
        released.start(release, tables, uri);
        try {
            awaitDone(1);
            boolean isRolling = release == ReleasedLibrary.LATEST;
            if (!isRolling) {
                released.stop();
            }
            try (var warren = start(uri)) {
                publish(warren, "before", 10);
                awaitDone(11);

                broker.importDefinitions(service().definitions(vhost.name()));
                if (imported && release == FORMAT_5) {
                    SHARED_POLICIES.forEach(it -> broker.delete("policies", it));
                }
                publish(warren, "after", 10);
                awaitDone(21);

                assertThat(texts("select distinct release from attempts where name like 'after%'"))
                        .hasSameElementsAs(isRolling ? List.of("released", "current") : List.of("current"));
                await().ignoreException(ExecutionException.class)
                        .until(() -> warren.ask(ReleasedDepot.ECHO, new Crate("a"), Duration.ofSeconds(5))
                                .get()
                                .equals(new Crate("a")));
                assertThat(warren.health()).doesNotContainKeys("retryQueues", "registry", "requests", "journal");
            }
            for (String queue : List.of("depot.events", "depot.events.dead", "depot.requests", "events.journal")) {
                await().until(() -> broker.get("queues", queue).path("policy").asText(), queue::equals);
            }
        } finally {
            released.stop();
        }
    }

    @Test
    void messages_return_from_a_retry_queue_that_does_not_forward_them_and_it_can_be_deleted() throws Exception {
        String uri = importDefinitionsOf(FORMAT_5);
        broker.policy("provider", ".*", Map.of("message-ttl", 3_600_000, "dead-letter-exchange", "amq.fanout"));
        try (var warren = start(uri)) {
            var channel = broker.channel();
            for (String key : List.of("warren-postponed", "warren-attempts")) {
                String id = UUID.randomUUID().toString();
                var properties = new BasicProperties.Builder()
                        .messageId(id)
                        .type("depot.crate.v1")
                        .contentType("application/json")
                        .headers(Map.of(
                                "cloudEvents:specversion",
                                "1.0",
                                "cloudEvents:id",
                                id,
                                "cloudEvents:sequence",
                                "1",
                                "cloudEvents:source",
                                "/depot",
                                "cloudEvents:type",
                                "depot.crate.v1",
                                "warren-last-failed-at",
                                "2020-01-01T00:00:00Z",
                                key,
                                1));
                Sql.transact(database, it -> Sql.update(it, "insert into attempts values (?), (?)", key, key));
                byte[] body = "{\"name\":\"%s\"}".formatted(key).getBytes(StandardCharsets.UTF_8);
                channel.basicPublish("depot.own", RETRY_QUEUES.getFirst(), properties.build(), body);
            }
            awaitDone(2);

            for (String queue : RETRY_QUEUES) {
                assertThat(channel.messageCount(queue)).isZero();
                broker.delete("queues", queue);
            }
            publish(warren, "later", 1);
            warren.awaitIdle(Await.LIMIT);
            awaitDone(3);
        }
    }

    @Test
    void a_rolling_release_and_its_rollback_repeat_no_attempt() throws Exception {
        String uri = vhost.amqpUri().toString();
        Warren warren = start(uri);
        assertThat(broker.names("queues")).doesNotContainAnyElementsOf(RETRY_QUEUES);
        released.start(ReleasedLibrary.LATEST, tables, uri);
        try {
            try (warren) {
                awaitDone(1);
                publish(warren, "back", 20);
                awaitFirstAttempts(21);
            }
            awaitDone(21);
            try (var again = start(uri)) {
                publish(again, "forward", 20);
                awaitFirstAttempts(41);
                released.stop();
                awaitDone(41);
            }
            assertThat(texts("select distinct count(*) from attempts group by name"))
                    .containsExactly("3");
        } finally {
            released.stop();
        }
    }

    private void awaitFirstAttempts(int count) {
        await().until(() -> texts("select distinct name from attempts").size() == count);
    }

    private String importDefinitionsOf(ReleasedLibrary release) throws Exception {
        String definitions = released.definitions(release, vhost.name());
        broker.importDefinitions(definitions);
        assertThat(broker.names("policies"))
                .containsAll(release == FORMAT_5 ? SHARED_POLICIES : List.of("depot.events"));
        assertThat(vhost.admin().get("users").findValuesAsText("name")).doesNotContain("depot");
        return broker.grant(definitions);
    }

    private WarrenBuilder service() {
        return ReleasedDepot.depot(database, "current").meterRegistry(new SimpleMeterRegistry());
    }

    private Warren start(String uri) throws InterruptedException {
        Warren warren = service().broker(uri).start();
        warren.awaitBroker(Await.LIMIT);
        return warren;
    }

    private static void publish(Warren warren, String name, int count) throws SQLException {
        warren.transact(transaction -> {
            for (int i = 0; i < count; i++) {
                warren.publish(transaction, new Crate(name + i));
            }
            return count;
        });
    }

    private void awaitDone(int count) {
        await().untilAsserted(() ->
                assertThat(texts("select name from done")).hasSize(count).doesNotHaveDuplicates());
    }

    private List<String> texts(String query) throws SQLException {
        return Sql.select(database, query, row -> row.columns().getString(1));
    }
}
