package dev.warren.users;

import static dev.warren.users.UserService.DESCRIPTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.internal.amqp.Definitions;
import dev.warren.local.TestDatabase;
import dev.warren.local.internal.system.Ports;
import dev.warren.users.domain.CreditDecider;
import dev.warren.users.storage.AccountStates;
import io.micronaut.context.ApplicationContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StartupIT {

    @AutoClose
    private final Infrastructure infrastructure = new Infrastructure(TestDatabase.fresh());

    @Test
    void the_start_is_refused_if_the_broker_denies_the_service_its_queue() {
        var admin = infrastructure.vhost().admin();
        String user = "denied-" + UUID.randomUUID();
        admin.putUser(user, "secret", "management");
        try {
            admin.grant(user, infrastructure.vhost().name(), ".*", ".*", "^(?!user-service\\.events$)");

            assertThatThrownBy(() -> infrastructure.startService(
                            Map.of("rabbitmq.username", user, "rabbitmq.password", "secret")))
                    .hasMessageContainingAll("user-service cannot start", "read the queue user-service.events");
        } finally {
            admin.deleteUser(user);
        }
    }

    @Test
    void the_generated_permissions_are_enough_for_the_startup_check() throws Exception {
        var vhost = infrastructure.vhost();
        JsonNode granted = new ObjectMapper()
                .readTree(Definitions.of(vhost.name(), List.of(DESCRIPTION.participant()), Set.of(), Set.of()))
                .at("/permissions/0");
        String user = "least-" + UUID.randomUUID();
        vhost.admin().putUser(user, "secret", "management");
        try {
            vhost.admin()
                    .grant(
                            user,
                            vhost.name(),
                            granted.path("configure").asText(),
                            granted.path("write").asText(),
                            granted.path("read").asText());
            var settings = Map.of(
                    "rabbitmq.username",
                    user,
                    "rabbitmq.password",
                    "secret",
                    "messaging.management-uri",
                    vhost.admin().uri().toString());

            try (var service = infrastructure.startService(settings)) {
                Warren warren = service.bean(Warren.class);

                await().untilAsserted(() -> assertThat(warren.health()).containsEntry("policies", "up"));
            }
        } finally {
            vhost.admin().deleteUser(user);
        }
    }

    @Test
    void a_declaration_that_the_service_would_ignore_is_refused() {
        var service = infrastructure.startService();
        ServiceHost host = service.bean(ServiceHost.class);
        AccountStates states = service.bean(AccountStates.class);
        var event = new Unlisted(UUID.randomUUID());

        for (WarrenBuilder builder : List.of(
                host.configure(DESCRIPTION).catchesUp(),
                host.configure(DESCRIPTION).consumes(Unlisted.class),
                host.configure(DESCRIPTION).recurring(it -> it.plusSeconds(1), it -> event))) {
            assertThatThrownBy(() -> builder.start(new CreditDecider(), states).close())
                    .hasMessageContainingAll("user-service", "ServiceDescription");
        }
    }

    @Event("other.unlisted.v1")
    record Unlisted(UUID id) {}

    @Test
    void the_service_starts_and_reports_its_health_without_a_database_and_a_broker() {
        var settings = Map.of(
                "datasources.default.url", "jdbc:postgresql://127.0.0.1:%s/users".formatted(Ports.anyFree()),
                "rabbitmq.port", String.valueOf(Ports.anyFree()));
        var properties = new HashMap<String, Object>(infrastructure.properties());
        properties.putAll(settings);

        try (var context = ApplicationContext.run(properties)) {
            Warren warren = context.getBean(Warren.class);

            assertThat(warren.isReady()).isFalse();
            assertThat(warren.isAlive()).isTrue();
            assertThat(warren.health().get("database")).isNotNull().isNotEqualTo("up");
            assertThat(warren.health().get("broker")).isNotNull().isNotEqualTo("up");
        }
    }
}
