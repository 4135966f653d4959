package dev.warren.tally;

import com.rabbitmq.client.ConnectionFactory;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.amqp.Bindings;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.support.Participant;
import dev.warren.local.Await;
import dev.warren.local.TestDatabase;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Everything needed to reach broker and database, as plain text: another process gets it on its command line.
 *
 * @param jdbcUrl with user and password
 */
public record Infrastructure(
        String host, int port, String vhost, String user, String password, String managementUri, String jdbcUrl) {

    /** Bytes of a body that services take here. */
    static final int LARGEST_BODY = 2_000_000;

    static String jdbcUrl(TestDatabase database) {
        return "%s?user=%s&password=%s".formatted(database.jdbcUrl(), database.owner(), database.password());
    }

    /** The same, with the broker behind a door. */
    public Infrastructure withBroker(Doorway door) {
        return new Infrastructure("127.0.0.1", door.port(), vhost, user, password, managementUri, jdbcUrl);
    }

    Infrastructure withDatabase(Doorway door) {
        return with(jdbcUrl.replaceFirst("//127\\.0\\.0\\.1:\\d+/", "//127.0.0.1:" + door.port() + "/"));
    }

    Infrastructure with(String otherJdbcUrl) {
        return new Infrastructure(host, port, vhost, user, password, managementUri, otherJdbcUrl);
    }

    Infrastructure withLogin(String name, String secret) {
        return new Infrastructure(host, port, vhost, name, secret, managementUri, jdbcUrl);
    }

    /** A door in front of the broker; it stands open. */
    public Doorway brokerDoor() {
        return new Doorway(host, port);
    }

    Doorway databaseDoor() {
        URI address = URI.create(jdbcUrl.substring("jdbc:".length()));
        return new Doorway(address.getHost(), address.getPort());
    }

    public ConnectionFactory connectionFactory() {
        var factory = new ConnectionFactory();
        factory.setHost(host);
        factory.setPort(port);
        factory.setVirtualHost(vhost);
        factory.setUsername(user);
        factory.setPassword(password);
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout((int) Await.LIMIT.toMillis());
        factory.setHandshakeTimeout((int) Await.LIMIT.toMillis());
        // Less than the default, so that a test need not send as much to exceed it.
        factory.setMaxInboundMessageBodySize(LARGEST_BODY + 1);
        return factory;
    }

    /** A link to the broker; not started. */
    public ReconnectingConnection link(String name) {
        var factory = connectionFactory();
        // A link tries again after a timeout, so short ones fail no test.
        factory.setConnectionTimeout(2000);
        factory.setHandshakeTimeout(5000);
        return new ReconnectingConnection(name, connection -> Connections.open(factory, connection));
    }

    Bindings bindings(Participant participant, Duration interval) {
        var broker = new ConnectionFactory();
        broker.setVirtualHost(vhost);
        broker.setUsername(user);
        broker.setPassword(password);
        return new Bindings(
                participant, List.of(URI.create(managementUri)), broker, interval, Clock.systemUTC(), Optional.empty());
    }

    public HikariDataSource database() {
        var config = new HikariConfig();
        config.setJdbcUrl(jdbcUrl);
        config.setMaximumPoolSize(4);
        config.setConnectionTimeout(1000);
        config.setInitializationFailTimeout(-1);
        return new HikariDataSource(config);
    }
}
