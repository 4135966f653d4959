package dev.warren.system.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.local.management.ManagementApi;
import dev.warren.local.management.ManagementException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithBrokerAndDatabase
@Tag("slow")
class DefinitionsIT {

    @Test
    void a_service_has_no_permissions_until_the_topology_is_complete(TestVhost vhost) {
        ManagementApi admin = vhost.admin();
        String user = vhost.name() + "-publisher";
        String permissions = "users/" + ManagementApi.encoded(user) + "/permissions";
        String definitions = """
                {"users": [{"name": "%1$s", "tags": []}],
                 "permissions": [{"user": "%1$s", "vhost": "%2$s", "configure": "", "write": ".*", "read": ""}],
                 "queues": [{"name": "inbox", "vhost": "%2$s", "durable": true, "auto_delete": false,
                             "arguments": {"x-queue-type": "%3$s"}}]}
                """;
        try {
            String stopsAtTheQueue = definitions.formatted(user, vhost.name(), "unknown");
            assertThatThrownBy(() -> Definitions.importInto(admin, name -> "unused", stopsAtTheQueue))
                    .isInstanceOf(ManagementException.class);
            assertThat(admin.get(permissions)).isEmpty();

            String valid = definitions.formatted(user, vhost.name(), "quorum");
            String ofAddedService = stopsAtTheQueue.replace("inbox", "added");
            assertThatThrownBy(() -> Definitions.importInto(admin, name -> "unused", valid, ofAddedService))
                    .isInstanceOf(ManagementException.class);
            assertThat(admin.get(permissions)).isEmpty();

            Definitions.importInto(admin, name -> "unused", valid);

            assertThat(admin.get(permissions).findValuesAsText("write")).containsExactly(".*");
        } finally {
            admin.deleteUser(user);
        }
    }

    @Test
    void an_import_keeps_a_raised_journal_limit_and_repairs_other_policies(TestVhost vhost) {
        ManagementApi admin = vhost.admin();
        String policies = "policies/" + ManagementApi.encoded(vhost.name());
        String definitions = TestInfrastructure.withoutUsers(SystemTopology.definitions(vhost.name()));
        var raised = Map.of("pattern", "^events\\.journal$", "definition", Map.of("max-age", "90D"));
        Definitions.importInto(admin, user -> "unused", definitions);
        assertThat(admin.get(policies + "/events.journal")
                        .at("/definition/max-age")
                        .asText())
                .isEqualTo("7D");
        JsonNode other = admin.get(policies + "/order-service.events");

        admin.put(policies + "/events.journal", raised);
        admin.put(policies + "/order-service.events", Map.of("pattern", "^$", "definition", Map.of("max-length", 1)));
        Definitions.importInto(admin, user -> "unused", definitions);

        assertThat(admin.get(policies + "/events.journal")
                        .at("/definition/max-age")
                        .asText())
                .isEqualTo("90D");
        assertThat(admin.get(policies + "/order-service.events")).isEqualTo(other);

        admin.delete(policies + "/events.journal");
        admin.put(policies + "/retention", raised);
        Definitions.importInto(admin, user -> "unused", definitions);

        assertThat(admin.get(policies).findValuesAsText("name")).doesNotContain("events.journal");
    }
}
