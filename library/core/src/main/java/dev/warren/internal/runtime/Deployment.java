package dev.warren.internal.runtime;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.ManagementApi;
import dev.warren.internal.amqp.TopologySettings;
import dev.warren.internal.codec.Contract;
import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.handlers.HandlerSettings;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Settings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import javax.sql.DataSource;

/**
 * A service and the database and broker that it is to run on.
 *
 * @param definitions the generated broker definitions, in JSON
 * @param database the data source for Warren's own statements
 */
public record Deployment(
        Participant service,
        Contract<?> contract,
        List<HandlerDefinition> handlers,
        String definitions,
        Settings.Source settings,
        DataSource database,
        ConnectionFactory broker,
        List<Address> nodes) {

    private static final int CONNECT_MILLIS = 5_000;
    private static final int REPLY_MILLIS = 10_000;

    MessagingConfiguration configuration() {
        return Settings.read(MessagingConfiguration.class, settings);
    }

    /** @throws IllegalArgumentException if a URI of the management API cannot work */
    ManagementApi managementApi() {
        return new ManagementApi(configuration().managementUri(), broker, Duration.ofMillis(REPLY_MILLIS));
    }

    HandlerSettings handlerSettings() {
        return Settings.read(HandlerSettings.class, settings);
    }

    TopologySettings topologySettings() {
        return Settings.read(TopologySettings.class, settings);
    }

    /** Opens a connection that declares nothing, and on which every call has a deadline. */
    Connection connect(String name) throws IOException, TimeoutException {
        var factory = broker.clone();
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout(CONNECT_MILLIS);
        factory.setChannelRpcTimeout(REPLY_MILLIS);
        return Connections.open(factory, null, nodes, name);
    }
}
