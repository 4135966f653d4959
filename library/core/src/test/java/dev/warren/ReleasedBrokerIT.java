package dev.warren;

import static dev.warren.ReleasedLibrary.FORMAT_5;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.ReleasedDepot.Crate;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker that the released library has set up keeps working, and can be brought up to date as the manual says. */
@Order(1)
@Tag("slow")
class ReleasedBrokerIT {
    private static final List<String> RETRY_QUEUES =
            List.of("depot.events.retry.1s", "depot.events.retry.10s", "depot.events.retry.60s");

    /** Format 5 has these for the whole virtual host. Later formats have one policy for each queue. */
    private static final List<String> SHARED_POLICIES = List.of("requests", "events", "journal");

    private final TestVhost vhost = TestBroker.freshVhost();
    private final TestDatabase tables = TestDatabase.fresh();
    private final HikariDataSource database = (HikariDataSource) tables.pool();
    private BrokerSetup broker;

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
        "FORMAT_10, false"
    })
    void both_releases_run_together_before_and_after_the_policies_are_replaced(
            ReleasedLibrary release, boolean imported) throws Exception {
        String uri = imported ? importDefinitionsOf(release) : vhost.amqpUri().toString();
        Process released = ReleasedDepot.start(release, tables.jdbcUrl(), tables.owner(), tables.password(), uri);
        try {
            awaitDone(1);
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
                        .containsExactlyInAnyOrder("released", "current");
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
            released.getOutputStream().close();
            assertThat(released.waitFor()).isZero();
        }
    }

    @Test
    void retries_continue_when_the_policy_of_a_retry_queue_has_lost_and_the_queues_can_be_recreated() throws Exception {
        String uri = importDefinitionsOf(FORMAT_5);
        broker.policy("provider", ".*", Map.of("message-ttl", 3_600_000, "dead-letter-exchange", "amq.fanout"));
        try (var warren = start(uri)) {
            publish(warren, "stuck", 5);
            awaitDone(5);
            assertThat(warren.health().get("retryQueues")).asString().contains("depot.events.retry.1s", "policy");

            // A retry that was sent to its queue would now stay in the outbox.
            for (String queue : RETRY_QUEUES) {
                assertThat(broker.channel().messageCount(queue)).isZero();
                broker.delete("queues", queue);
            }
            publish(warren, "diverted", 1);
            awaitDone(6);
        }
        broker.importDefinitions(service().definitions(vhost.name()));
        try (var restarted = start(uri)) {
            publish(restarted, "repaired", 1);
            awaitDone(7);
            assertThat(restarted.health()).doesNotContainKey("retryQueues");
        }
    }

    @Test
    void a_postponed_message_that_states_no_time_is_also_moved_out_of_such_a_queue() throws Exception {
        String uri = importDefinitionsOf(FORMAT_5);
        broker.policy("provider", ".*", Map.of("max-length", 1_000));
        try (var warren = start(uri)) {
            var channel = broker.channel();
            warren.pause("depot.crate.v1");
            publish(warren, "postponed", 1);
            await().until(() -> channel.messageCount(RETRY_QUEUES.getFirst()) == 1);

            warren.resume("depot.crate.v1");

            await().until(() -> !texts("select name from attempts").isEmpty());
        }
    }

    private String importDefinitionsOf(ReleasedLibrary release) throws Exception {
        String definitions = ReleasedDepot.definitions(release, vhost.name());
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
