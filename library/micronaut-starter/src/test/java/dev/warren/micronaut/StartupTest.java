package dev.warren.micronaut;

import static io.micronaut.transaction.TransactionDefinition.Propagation.REQUIRES_NEW;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Event;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import io.micronaut.scheduling.annotation.Async;
import io.micronaut.transaction.annotation.Transactional;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listener | async | Invalid @WarrenListener on background.on: it is asynchronous
            listener | future | Invalid @WarrenListener on deferred.on: it is asynchronous
            listener | requires-new | Invalid @WarrenListener on separate.on: propagation REQUIRES_NEW leaves
            listener | parameters | Invalid @WarrenListener on greedy.on: it must take one event
            listener | duration | Invalid @WarrenListener on vague.on: timeout must be a duration such as 500ms but was soon
            listener | delay | Invalid @WarrenListener on delayed.on: retryDelay and maxRetryDelay need a number
            listener | none | Warren needs a PostgreSQL data source
            warren.enabled | flase | warren.enabled must be true or false but was "flase"
            messaging.batch-size | many | messaging.batch-size must be of type int but was many
            micronaut.application.name | '' | micronaut.application.name must be set
            """)
    void a_mistake_stops_the_application_with_the_reason(String property, String value, String reason) {
        var properties = new HashMap<String, Object>(Map.of("micronaut.application.name", "mistaken"));
        properties.put(property, value);

        try (var application = ApplicationContext.builder(properties).build()) {
            assertThatThrownBy(application::start).hasMessageStartingWith(reason);
        }
    }
}
