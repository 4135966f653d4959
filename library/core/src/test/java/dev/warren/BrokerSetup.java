package dev.warren;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.warren.local.RabbitAdmin;
import dev.warren.local.TestVhost;
import dev.warren.local.internal.system.Secrets;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** What an administrator does to the virtual host of a test. */
final class BrokerSetup implements AutoCloseable {
    final String user = "user-" + UUID.randomUUID();
    private final String password = Secrets.newPassword();
    private final TestVhost vhost;
    private final Connection connection;

    BrokerSetup(TestVhost vhost) throws IOException, TimeoutException {
        this.vhost = vhost;
        connection = vhost.admin()
                .connections(vhost.host(), vhost.port(), vhost.name())
                .newConnection();
    }

    Channel channel() throws IOException {
        Channel channel = connection.createChannel();
        channel.confirmSelect();
        return channel;
    }

    /** Imports into the virtual host, which ignores users and permissions. */
    void importDefinitions(String definitions) throws IOException {
        vhost.admin().post(path("definitions"), new ObjectMapper().readTree(definitions));
    }

    /** Sets the permissions of {@link #user}, and returns its URI. */
    String grant(String configure, String write, String read) {
        vhost.admin().putUser(user, password, "");
        vhost.admin().grant(user, vhost.name(), configure, write, read);
        return "amqp://%s:%s@%s:%s/%s"
                .formatted(user, password, vhost.host(), vhost.port(), RabbitAdmin.encoded(vhost.name()));
    }

    /** Gives {@link #user} the permissions that the definitions list. */
    String grant(String definitions) throws IOException {
        JsonNode rights = new ObjectMapper().readTree(definitions).at("/permissions/0");
        return grant(
                rights.get("configure").asText(),
                rights.get("write").asText(),
                rights.get("read").asText());
    }

    /** Sets a policy that wins over Warren's. */
    void policy(String name, String pattern, Map<String, Object> definition) {
        vhost.admin()
                .put(
                        path("policies") + "/" + name,
                        Map.of("pattern", pattern, "apply-to", "queues", "priority", 1, "definition", definition));
    }

    JsonNode get(String kind, String name) {
        return vhost.admin().get(path(kind) + "/" + name);
    }

    void delete(String kind, String name) {
        vhost.admin().delete(path(kind) + "/" + name);
    }

    List<String> names(String kind) {
        return vhost.admin()
                .get(path(kind))
                .valueStream()
                .map(it -> it.get("name").asText())
                .toList();
    }

    private String path(String kind) {
        return kind + "/" + RabbitAdmin.encoded(vhost.name());
    }

    @Override
    public void close() {
        connection.abort();
        vhost.admin().deleteUser(user);
    }
}
