package dev.warren.internal.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.internal.amqp.ManagementApi;
import dev.warren.internal.recovery.MarkerQueue;
import dev.warren.internal.support.Participant;
import java.io.IOException;
import java.util.ArrayList;

/** Finds the limits of the virtual host and of the user that are too low for even one instance. */
record LimitCheck(Deployment deployment, ManagementApi api) {

    /** One publishes and one consumes. */
    private static final int CONNECTIONS = 2;

    /** For the relay, the dead letters, the registry and replies. */
    private static final int OTHER_CHANNELS = 4;

    /** For the registry and for replies. */
    private static final int EXCLUSIVE_QUEUES = 2;

    void ofVhost(Findings findings) throws IOException, InterruptedException {
        String owner = "the virtual host " + deployment.broker().getVirtualHost();
        JsonNode limits = api.get(api.inVhost("vhost-limits")).path(0).path("value");
        require(owner, limits, "max-connections", connections(), findings);
        if (limits.has("max-queues")) {
            String queues = api.inVhost("queues");
            long needed = EXCLUSIVE_QUEUES
                    + api.get(queues + "?page=1&page_size=1&columns=name&disable_stats=true")
                            .path("total_count")
                            .asLong();
            var own = new ArrayList<>(Topology.of(deployment).queues());
            own.add(MarkerQueue.name(deployment.service().name()));
            for (String queue : own) {
                String path = queues + "/" + ManagementApi.encoded(queue) + "?disable_stats=true";
                needed += api.find(path).isMissingNode() ? 1 : 0;
            }
            require(owner, limits, "max-queues", needed, findings);
        }
    }

    void ofUser(Findings findings) throws IOException, InterruptedException {
        String user = api.brokerUser().orElse(null);
        // Only the users in the broker's own database have limits, and not those of OAuth 2 or LDAP.
        if (user == null) {
            return;
        }
        JsonNode limits =
                api.find("user-limits/" + ManagementApi.encoded(user)).path(0).path("value");
        Participant service = deployment.service();
        int channels = service.queues().size() + service.routes().queues().size() + OTHER_CHANNELS;
        require("user " + user, limits, "max-connections", connections(), findings);
        require("user " + user, limits, "max-channels", channels, findings);
    }

    private int connections() {
        return CONNECTIONS + (deployment.service().catchesUp() ? 1 : 0);
    }

    private static void require(String owner, JsonNode limits, String key, long needed, Findings findings) {
        long limit = limits.path(key).asLong(-1);
        if (limit >= 0 && limit < needed) {
            findings.add(
                    "BROKER_LIMIT",
                    "%s has %s = %s, but needs at least %s to start an instance. Raise the limit"
                            .formatted(owner, key, limit, needed));
        }
    }
}
