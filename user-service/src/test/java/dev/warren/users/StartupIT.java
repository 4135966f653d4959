package dev.warren.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.Warren;
import dev.warren.local.internal.system.Ports;
import io.micronaut.context.ApplicationContext;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StartupIT {

    @AutoClose
    private final Infrastructure infrastructure = new Infrastructure();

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
