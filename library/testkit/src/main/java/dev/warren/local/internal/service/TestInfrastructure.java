package dev.warren.local.internal.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A real broker and a real database of its own for a service of a test, and a neighbour who speaks to it, hears it and looks behind its back. To be
 * extended by what the neighbour of a service says. Each call blocks.
 */
public class TestInfrastructure implements AutoCloseable {

    private final TestVhost vhost = TestBroker.freshVhost();
    private final TestDatabase database;
    private final Connection connection;
    private final Channel channel;
    private final List<RunningService> services = new ArrayList<>();
    private java.sql.@Nullable Connection session;

    /** @param definitions what everybody needs on the broker, by the name of the vhost */
    public TestInfrastructure(UnaryOperator<String> definitions) {
        this(TestDatabase.fresh(), definitions);
    }

    /** @param database an unused database, which may be migrated already */
    public TestInfrastructure(TestDatabase database, UnaryOperator<String> definitions) {
        this.database = database;
        vhost.admin().importDefinitions(withoutUsers(definitions.apply(vhost.name())));
        try {
            var factory = new ConnectionFactory();
            factory.setUri(vhost.amqpUri());
            factory.setNetworkRecoveryInterval(100);
            connection = factory.newConnection("the test");
            channel = connection.createChannel();
        } catch (IOException | TimeoutException | GeneralSecurityException e) {
            throw new IllegalStateException("Could not connect to the test broker", e);
        }
    }

    /**
     * Users belong to the whole broker, so importing them would erase the passwords of a system that runs there. The
     * service under test signs in as the owner of the virtual host.
     */
    public static String withoutUsers(String definitions) {
        try {
            return new ObjectMapper()
                    .readValue(definitions, ObjectNode.class)
                    .remove(List.of("users", "permissions", "topic_permissions"))
                    .toString();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("The broker definitions must be a JSON object", e);
        }
    }

    /** What the service needs to know of them. */
    public Map<String, String> properties() {
        var properties = new HashMap<>(database.settings());
        properties.putAll(Map.of(
                "rabbitmq.host", vhost.host(),
                "rabbitmq.port", String.valueOf(vhost.port()),
                "rabbitmq.virtual-host", vhost.name(),
                "rabbitmq.username", vhost.user(),
                "rabbitmq.password", vhost.password(),
                "micronaut.server.port", "-1"));
        return properties;
    }

    /** Starts the service whose application is on the class path, as {@link RunningService#start} does; it ends with its surroundings. */
    public RunningService startService(Map<String, ?> more) {
        var service = RunningService.start(properties(), more);
        services.add(service);
        return service;
    }

    public RunningService startService() {
        return startService(Map.of());
    }

    public TestVhost vhost() {
        return vhost;
    }

    /** Says something as a neighbour, under its type; returns once the broker has it. */
    public void publish(String exchange, BasicProperties properties, byte[] body) {
        // Once only: on a channel that the client recovers, what is published just then may never be confirmed.
        try (var once = connection.createChannel()) {
            once.confirmSelect();
            once.basicPublish(exchange, properties.getType(), properties, body);
            once.waitForConfirmsOrDie(Await.LIMIT.toMillis());
        } catch (IOException | InterruptedException | TimeoutException e) {
            throw new AssertionError("The broker did not confirm a message of type " + properties.getType(), e);
        }
    }

    /** A new queue for all that is said on an exchange. */
    public String listen(String exchange) {
        try {
            // With a name of its own, under which it is found again when the connection was cut.
            String queue = "heard-" + UUID.randomUUID();
            channel.queueDeclare(queue, false, true, true, null);
            channel.queueBind(queue, exchange, "#");
            return queue;
        } catch (IOException e) {
            throw new AssertionError("Could not bind a test queue to exchange " + exchange, e);
        }
    }

    /** Takes all that is in a queue now. */
    public List<GetResponse> take(String queue) {
        try {
            var taken = new ArrayList<GetResponse>();
            for (var next = channel.basicGet(queue, true); next != null; next = channel.basicGet(queue, true)) {
                taken.add(next);
            }
            return taken;
        } catch (IOException e) {
            throw new AssertionError("Could not get messages from queue " + queue, e);
        }
    }

    /** Messages in a queue that nobody was given yet. */
    public long waiting(String queue) {
        try {
            return channel.messageCount(queue);
        } catch (IOException e) {
            throw new AssertionError("Could not count the messages in queue " + queue, e);
        }
    }

    /** Changes something behind the service's back; tells how many rows. */
    public int run(String sql) {
        try (var statement = session().createStatement()) {
            return statement.executeUpdate(sql);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Looks behind the service's back.
     *
     * @param parameters arrays of texts
     * @return the first column of every row
     */
    @SafeVarargs
    public final List<String> texts(String sql, List<String>... parameters) {
        try (var select = session().prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                select.setArray(i + 1, session().createArrayOf("text", parameters[i].toArray()));
            }
            var texts = new ArrayList<String>();
            try (var rows = select.executeQuery()) {
                while (rows.next()) {
                    texts.add(rows.getString(1));
                }
            }
            return texts;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** @param rows a table, perhaps with a condition */
    public long count(String rows) {
        return Long.parseLong(texts("select count(*) from " + rows).getFirst());
    }

    /** Tests poll the database, and a new connection costs many times as much as their queries. */
    private synchronized java.sql.Connection session() throws SQLException {
        if (session == null || session.isClosed()) {
            session = DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        }
        return session;
    }

    private synchronized void closeSession() {
        try {
            if (session != null) {
                session.close();
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        services.forEach(RunningService::close);
        closeSession();
        connection.abort();
        vhost.close();
    }
}
