package dev.warren.conformance;

import static dev.warren.conformance.Shop.EXISTING_QUEUE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import dev.warren.conformance.Combination.Broker;
import dev.warren.conformance.Combination.Topology;
import dev.warren.local.Await;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.TestBroker;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.system.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/** The virtual host of one combination, with its policies, the service's user and the queues of two other teams. */
final class BrokerSetup implements AutoCloseable {

    static final int DELIVERY_LIMIT = 5;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, Object> QUORUM = Map.of("x-queue-type", "quorum");

    /** Of the virtual host, and of the service's user. */
    private final String name = "conformance-" + UUID.randomUUID();

    private final TestVhost vhost;
    private final RabbitAdmin admin;
    private final String neighbour;
    final Channel channel;
    final Network network;
    final String applicationUri;

    /** The service's URI without the {@link #network}, whose copying is wasted in a run without faults. */
    final String directUri;

    BrokerSetup(Combination combination, TestBroker broker) throws Exception {
        vhost = new TestVhost(name, broker);
        admin = broker.admin();
        String password = Secrets.newPassword();
        boolean quorumByDefault = combination.broker() == Broker.QUORUM_BY_DEFAULT;
        admin.put("vhosts/" + name, quorumByDefault ? Map.of("default_queue_type", "quorum") : Map.of());
        admin.grant(admin.user(), name, ".*", ".*", ".*");
        admin.putUser(name, password, "management");
        channel = admin.connections(broker.host(), broker.port(), name)
                .newConnection()
                .createChannel();
        channel.confirmSelect();
        channel.queueDeclare(EXISTING_QUEUE, true, false, false, QUORUM);
        // The released definitions have a policy for every name that ends in .requests.
        neighbour = combination.topology() == Topology.RELEASED ? "billing.jobs" : "billing.requests";
        channel.queueDeclare(neighbour, true, false, false, Map.of("x-queue-type", "classic"));
        send(neighbour, List.of(UUID.randomUUID()));
        addPolicy(combination.broker());
        importDefinitions(combination);
        network = new Network(broker.host(), broker.port());
        applicationUri = "amqp://%s:%s@127.0.0.1:%s/%s".formatted(name, password, network.port(), name);
        directUri = "amqp://%s:%s@%s:%s/%s".formatted(name, password, broker.host(), broker.port(), name);
    }

    private void addPolicy(Broker kind) {
        switch (kind) {
            case CATCH_ALL_POLICY -> addPolicy("policies", ".*", "max-length", 8_000_000);
            case MESSAGE_TTL -> addPolicy("operator-policies", "^(shop|legacy)\\.", "message-ttl", 30_000);
            case LENGTH_LIMIT -> addPolicy("operator-policies", "^(shop|legacy)\\.", "max-length", 25);
            case DELIVERY_LIMIT -> addPolicy("operator-policies", ".*", "delivery-limit", DELIVERY_LIMIT);
            case QUORUM_BY_DEFAULT, SMALL_MESSAGES, OWN_PREFIX_ONLY -> {}
        }
    }

    private void addPolicy(String kind, String pattern, String key, int value) {
        admin.put(
                "%s/%s/provider".formatted(kind, name),
                Map.of("pattern", pattern, "apply-to", "queues", "priority", 1, "definition", Map.of(key, value)));
    }

    private void importDefinitions(Combination combination) throws IOException {
        JsonNode rights = JSON.valueToTree(Map.of("configure", ".*", "write", ".*", "read", ".*"));
        if (combination.topology() != Topology.DECLARED) {
            var definitions = (ObjectNode)
                    (combination.topology() == Topology.RELEASED
                            ? JSON.readTree(getClass().getResourceAsStream("/released/5/conformance-definitions.json"))
                            : JSON.readTree(Application.service(combination, true, Path.of(""))
                                    .definitions(name)));
            rights = definitions.path("permissions").get(0);
            definitions.remove(List.of("vhosts", "users", "permissions"));
            definitions.findParents("vhost").forEach(it -> ((ObjectNode) it).put("vhost", name));
            admin.post("definitions/" + name, definitions);
        }
        if (combination.broker() == Broker.OWN_PREFIX_ONLY) {
            admin.grant(name, name, "^shop\\.", "^shop\\.", "^(shop\\.|legacy\\.imports$)");
        } else {
            admin.grant(
                    name,
                    name,
                    rights.path("configure").asText(),
                    rights.path("write").asText(),
                    rights.path("read").asText());
        }
    }

    String managementUri() {
        return admin.uri().toString();
    }

    /** Publishes plain JSON, as a team that does not use Warren. */
    void send(String queue, List<UUID> ids) throws Exception {
        for (UUID id : ids) {
            var properties =
                    new BasicProperties.Builder().messageId(id.toString()).deliveryMode(2);
            channel.basicPublish("", queue, properties.build(), ("{\"id\": \"" + id + "\"}").getBytes(UTF_8));
        }
        channel.waitForConfirmsOrDie(Await.LIMIT.toMillis());
    }

    /** Names the service's queues in which messages wait. */
    List<String> backlog() throws IOException {
        var backlog = new ArrayList<String>();
        for (String queue : queuesOfService()) {
            if (channel.messageCount(queue) > 0) {
                backlog.add("messages wait in " + queue);
            }
        }
        return backlog;
    }

    List<String> queuesOfService() {
        return queues().stream()
                .filter(queue -> queue.matches("shop\\..*events.*|legacy\\..*"))
                .toList();
    }

    List<String> queues() {
        return admin.queues(name).stream().map(RabbitAdmin.QueueView::name).toList();
    }

    List<String> bindingKeys(String queue) {
        return admin.bindings(name).stream()
                .filter(it -> it.destination().equals(queue))
                .map(RabbitAdmin.BindingView::routingKey)
                .toList();
    }

    List<String> damageToNeighbour() throws IOException {
        var damage = new ArrayList<String>();
        if (channel.messageCount(neighbour) != 1) {
            damage.add("%s has %s messages instead of 1".formatted(neighbour, channel.messageCount(neighbour)));
        }
        for (JsonNode policy : admin.get("policies/" + name)) {
            if (!policy.path("name").asText().equals("provider")
                    && Pattern.compile(policy.path("pattern").asText())
                            .matcher(neighbour)
                            .find()) {
                damage.add("the policy %s applies to %s".formatted(policy.path("name"), neighbour));
            }
        }
        return damage;
    }

    @Override
    public void close() {
        network.close();
        channel.getConnection().abort();
        vhost.close();
        admin.deleteUser(name);
    }
}
