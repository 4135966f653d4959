package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import io.micronaut.transaction.annotation.Transactional;
import jakarta.inject.Singleton;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OtherDatabaseTest {

    record Filed(String id) {}

    @Singleton
    @Requires(property = "listener", value = "archive")
    static class Archive {
        @WarrenListener
        @Transactional("archive")
        void on(Filed filed) {}
    }

    @Test
    void a_transactional_listener_on_another_database_is_refused() {
        Map<String, Object> properties = Map.of(
                "micronaut.application.name", "archive",
                "listener", "archive",
                "datasources.default.url", "jdbc:h2:mem:current",
                "datasources.archive.url", "jdbc:h2:mem:archive");

        try (var application = ApplicationContext.builder(properties).build()) {
            assertThatThrownBy(application::start)
                    .hasMessageContainingAll("Warren's database", "transactional = false");
        }
    }
}
