package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.warren.Event;
import dev.warren.WarrenBuilder;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import io.micronaut.context.annotation.Requires;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.test.support.TestPropertyProvider;
import io.micronaut.transaction.TransactionDefinition;
import io.micronaut.transaction.TransactionDefinition.Propagation;
import io.micronaut.transaction.TransactionOperations;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs in the transaction that {@code @MicronautTest} starts by default. */
@Tag("slow")
@MicronautTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AwaitIdleIT implements TestPropertyProvider {

    @AutoClose
    private static final TestVhost vhost = TestBroker.freshVhost();

    @Event("printer.asked.v1")
    record Asked(String page) {}

    @Singleton
    @Requires(property = "micronaut.application.name", value = "printer")
    static class Printer implements WarrenCustomizer {
        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(Asked.class);
        }

        @WarrenListener(retries = 1, retryDelay = "1h")
        void print(Asked asked) {
            throw new UnsupportedOperationException("out of paper");
        }
    }

    @Override
    public Map<String, String> getProperties() {
        var database = TestDatabase.fresh();
        return Map.of(
                "micronaut.application.name", "printer",
                "datasources.default.url", database.jdbcUrl(),
                "datasources.default.username", database.owner(),
                "datasources.default.password", database.password(),
                "rabbitmq.uri", vhost.amqpUri().toString());
    }

    @Test
    void it_fails_for_events_of_the_tests_transaction(WarrenTemplate warren) {
        warren.publish(new Asked("1"));

        assertThatIllegalStateException()
                .isThrownBy(() -> warren.warren().awaitIdle(Await.LIMIT))
                .withMessageContaining("@MicronautTest(transactional = false)");
    }

    @Test
    void a_timeout_shows_the_listeners_last_exception(
            WarrenTemplate warren, TransactionOperations<Connection> transactions) throws InterruptedException {
        warren.warren().awaitBroker(Await.LIMIT);
        transactions.execute(TransactionDefinition.of(Propagation.REQUIRES_NEW), status -> {
            warren.publish(new Asked("2"));
            return status;
        });

        await().pollInSameThread()
                .untilAsserted(() -> assertThatIllegalStateException()
                        .isThrownBy(() -> warren.warren().awaitIdle(Duration.ofMillis(200)))
                        .withMessageContainingAll("was not idle", "out of paper")
                        .withRootCauseInstanceOf(UnsupportedOperationException.class));
    }
}
