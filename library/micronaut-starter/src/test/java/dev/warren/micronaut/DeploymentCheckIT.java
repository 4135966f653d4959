package dev.warren.micronaut;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Event;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@WithBrokerAndDatabase
class DeploymentCheckIT {

    @Event("choir.sang.v1")
    record Sang(String song) {}

    @Singleton
    @Requires(property = "micronaut.application.name", value = "critic")
    static class Critic {

        @WarrenListener(name = "review")
        void review(Sang sang) {}
    }

    @Test
    void a_disabled_application_is_checked_against_another_database_and_broker(DataSource production, TestVhost vhost)
            throws InterruptedException {
        String brokerUri = vhost.amqpUri().toString();
        String managementUri = vhost.admin().uri().toString();

        Map<String, Object> properties = Map.of(
                "warren.enabled",
                false,
                "micronaut.application.name",
                "critic",
                "messaging.management-uri",
                managementUri);

        try (var context = ApplicationContext.run(properties)) {
            WarrenTester warren = context.getBean(WarrenTester.class);

            assertThat(warren.check(service -> service.database(production).broker(brokerUri)))
                    .isEmpty();
        }

        vhost.admin()
                .put(
                        "policies/%s/tidy".formatted(vhost.name()),
                        Map.of("pattern", "review", "definition", Map.of("expires", 600_000)));
        try (var context = ApplicationContext.run(properties)) {
            List<String> problems = context.getBean(WarrenTester.class)
                    .check(service -> service.database(production).broker(brokerUri));

            assertThat(problems).singleElement().asString().contains("QUEUE_EXPIRY", "critic.handler.review.events");
        }
    }
}
