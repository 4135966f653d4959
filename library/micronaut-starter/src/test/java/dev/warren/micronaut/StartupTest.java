package dev.warren.micronaut;

import static io.micronaut.transaction.TransactionDefinition.Propagation.MANDATORY;
import static io.micronaut.transaction.TransactionDefinition.Propagation.REQUIRES_NEW;
import static io.micronaut.transaction.TransactionDefinition.Propagation.SUPPORTS;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Channel;
import dev.warren.Event;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Primary;
import io.micronaut.context.annotation.Requires;
import io.micronaut.messaging.annotation.SendTo;
import io.micronaut.scheduling.annotation.Async;
import io.micronaut.transaction.TransactionOperations;
import io.micronaut.transaction.annotation.Transactional;
import jakarta.inject.Singleton;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartupTest {

    @Event("club.left.v1")
    record Left(String member) {}

    @Singleton
    @Requires(property = "listener", value = "async")
    static class Background {
        @Async
        @WarrenListener
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "future")
    static class Deferred {
        @Transactional
        @WarrenListener
        CompletableFuture<Left> on(Left left) {
            return CompletableFuture.completedFuture(left);
        }
    }

    @Singleton
    @Requires(property = "listener", value = "requires-new")
    static class Separate {
        @Transactional(propagation = REQUIRES_NEW)
        @WarrenListener
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "parameters")
    static class Greedy {
        @WarrenListener
        void on(Left left, String more) {}
    }

    @Singleton
    @Requires(property = "listener", value = "duration")
    static class Vague {
        @WarrenListener(timeout = "soon")
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "delay")
    static class Delayed {
        @WarrenListener(retryDelay = "1s")
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "rate")
    static class Hasty {
        @WarrenListener(rateLimit = "10/s")
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "channel")
    static class Acknowledging {
        @WarrenListener
        void on(Left left, Channel channel) {}
    }

    @Singleton
    @Requires(property = "listener", value = "list")
    static class Batch {
        @WarrenListener
        void on(List<Left> all) {}
    }

    @Singleton
    @Requires(property = "listener", value = "reply")
    static class Replying {
        @WarrenListener
        @SendTo("replies")
        String on(Left left) {
            return "ok";
        }
    }

    @Event("club.missed.v1")
    record Missed(String member) {}

    @Singleton
    @Requires(property = "listener", value = "event")
    static class Returning {
        @WarrenListener
        Missed on(Left left) {
            return new Missed(left.member());
        }
    }

    @Singleton
    @Requires(property = "listener", value = "stream")
    static class Unfinished {
        @WarrenListener
        Stream<String> on(Left left) {
            return Stream.of();
        }
    }

    @Singleton
    @Requires(property = "listener", value = "mandatory")
    static class Mandatory {
        @Transactional(propagation = MANDATORY)
        @WarrenListener(transactional = false)
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "jakarta")
    static class Standard {
        @jakarta.transaction.Transactional(jakarta.transaction.Transactional.TxType.NEVER)
        @WarrenListener
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "queues")
    static class Competing {
        @WarrenListener(queues = "${listener}", transactional = false)
        void one(Left left) {}

        @WarrenListener(queues = "queues", transactional = false)
        void other(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "undecided")
    static class Undecided {
        @WarrenListener(queues = "left")
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "supports")
    static class Supporting {
        @Transactional(propagation = SUPPORTS)
        @WarrenListener(queues = "left")
        void on(Left left) {}
    }

    @Singleton
    @Requires(property = "listener", value = "decided")
    static class Decided {
        @Transactional
        @WarrenListener(queues = "left")
        void on(Left left) {}
    }

    @Factory
    @Requires(property = "manager", value = "other")
    static class OtherManager {
        @Singleton
        @Primary
        @SuppressWarnings("unchecked") // the start must fail before it calls the manager
        TransactionOperations<StringBuilder> manager() {
            Class<?>[] types = {TransactionOperations.class};
            return (TransactionOperations<StringBuilder>) Proxy.newProxyInstance(
                    getClass().getClassLoader(), types, (proxy, method, arguments) -> method.invoke(this, arguments));
        }
    }

    @Test
    void a_transaction_manager_that_is_not_for_jdbc_or_jpa_is_refused() {
        var properties = Map.<String, Object>of(
                "micronaut.application.name",
                "mistaken",
                "manager",
                "other",
                "datasources.default.url",
                "jdbc:h2:mem:other");

        try (var application = ApplicationContext.builder(properties).build()) {
            assertThatThrownBy(application::start)
                    .hasMessageContaining("Warren does not support the transaction manager");
        }
    }

    @Test
    void two_listeners_cannot_take_one_class_from_one_queue() {
        var properties = Map.<String, Object>of("listener", "queues", "warren.enabled", "false");

        try (var application = ApplicationContext.builder(properties).build()) {
            assertThatThrownBy(application::start).hasMessageContaining("both consume the queue queues");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listener | async | Invalid @WarrenListener on background.on: it is asynchronous
            listener | future | Invalid @WarrenListener on deferred.on: with @Transactional, an asynchronous method
            listener | requires-new | Invalid @WarrenListener on separate.on: propagation REQUIRES_NEW leaves
            listener | parameters | Invalid @WarrenListener on greedy.on: it must take one event
            listener | channel | Invalid @WarrenListener on acknowledging.on: it cannot take a com.rabbitmq.client.Channel
            listener | list | Invalid @WarrenListener on batch.on: it cannot take a java.util.List
            listener | reply | Invalid @WarrenListener on replying.on: with @SendTo
            listener | event | Invalid @WarrenListener on returning.on: the Missed that it returns would not be sent
            listener | stream | Invalid @WarrenListener on unfinished.on: Warren cannot wait
            listener | mandatory | Invalid @WarrenListener on mandatory.on: propagation MANDATORY
            listener | jakarta | Invalid @WarrenListener on standard.on: propagation NEVER leaves
            listener | undecided | Invalid @WarrenListener on undecided.on: it has queues, so it must choose
            listener | supports | Invalid @WarrenListener on supporting.on: it has queues, so it must choose
            listener | decided | Warren needs a PostgreSQL data source
            listener | duration | Invalid @WarrenListener on vague.on: timeout must be a duration such as 500ms but was soon
            listener | delay | Invalid @WarrenListener on delayed.on: retryDelay and maxRetryDelay need a number
            listener | rate | Invalid @WarrenListener on hasty.on: rateLimit must be a number and a period such as 10/1s but was 10/s
            listener | none | Warren needs a PostgreSQL data source
            warren.enabled | flase | warren.enabled must be true or false but was "flase"
            warren.json | serde | warren.json must be default, application or application-for-existing but was "serde"
            warren.json | format-8 | Warren needs a PostgreSQL data source
            messaging.batch-size | many | messaging.batch-size must be of type int but was many
            messaging.management-uri | http://me:100%@broker | messaging.management-uri must have the form
            micronaut.application.name | '' | micronaut.application.name must be set
            """)
    void a_mistake_stops_the_application_with_the_reason(String property, String value, String reason) {
        var properties = new HashMap<String, Object>(Map.of("micronaut.application.name", "mistaken"));
        properties.put(property, value);

        try (var application = ApplicationContext.builder(properties).build()) {
            assertThatThrownBy(application::start).hasMessageStartingWith(reason);
        }
    }

    @Test
    void with_several_brokers_the_start_explains_how_to_choose_one() {
        Map<String, Object> properties = Map.of(
                "micronaut.application.name", "undecided",
                "datasources.default.url", "jdbc:h2:mem:undecided",
                "rabbitmq.servers.main.host", "127.0.0.1",
                "rabbitmq.servers.partner.host", "127.0.0.1");

        try (var application = ApplicationContext.builder(properties).build()) {
            assertThatThrownBy(application::start)
                    .hasMessageContainingAll("[main, partner]", "rabbitmq.servers.default", "WarrenCustomizer");
        }
    }

    @Test
    void a_missing_method_of_micronaut_is_explained_with_the_supported_versions() {
        WarrenCustomizer unlinked = service -> {
            throw new NoSuchMethodError("'void io.micronaut.transaction.TransactionStatus.flush()'");
        };

        assertThatThrownBy(() -> ApplicationContext.builder(Map.of("warren.enabled", false))
                        .singletons(unlinked)
                        .start())
                .hasStackTraceContaining("supports Micronaut 4");
    }
}
