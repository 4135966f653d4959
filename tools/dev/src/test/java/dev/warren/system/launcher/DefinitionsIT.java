package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.TestVhost;
import dev.warren.local.WithBrokerAndDatabase;
import dev.warren.local.internal.service.TestInfrastructure;
import dev.warren.system.topology.SystemTopology;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@WithBrokerAndDatabase
@Tag("slow")
class DefinitionsIT {

    @Test
    void an_import_keeps_a_raised_journal_limit_and_repairs_other_policies(TestVhost vhost) {
        RabbitAdmin admin = vhost.admin();
        String policies = "policies/" + RabbitAdmin.encoded(vhost.name());
        String definitions = TestInfrastructure.withoutUsers(SystemTopology.definitions(vhost.name()));
        var raised = Map.of("pattern", "^events\\.journal$", "definition", Map.of("max-age", "90D"));
        Definitions.importInto(admin, definitions, user -> "unused");
        assertThat(admin.get(policies + "/events.journal")
                        .at("/definition/max-age")
                        .asText())
                .isEqualTo("7D");
        JsonNode other = admin.get(policies + "/order-service.events");

        admin.put(policies + "/events.journal", raised);
        admin.put(policies + "/order-service.events", Map.of("pattern", "^$", "definition", Map.of("max-length", 1)));
        Definitions.importInto(admin, definitions, user -> "unused");

        assertThat(admin.get(policies + "/events.journal")
                        .at("/definition/max-age")
                        .asText())
                .isEqualTo("90D");
        assertThat(admin.get(policies + "/order-service.events")).isEqualTo(other);

        admin.delete(policies + "/events.journal");
        admin.put(policies + "/retention", raised);
        Definitions.importInto(admin, definitions, user -> "unused");

        assertThat(admin.get(policies).findValuesAsText("name")).doesNotContain("events.journal");
    }
}
