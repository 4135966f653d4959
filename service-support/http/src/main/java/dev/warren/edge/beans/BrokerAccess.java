package dev.warren.edge.beans;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.ManagementApi;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.support.Settings;
import io.micronaut.rabbitmq.connect.RabbitConnectionFactoryConfig;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The broker's addresses and its management API, as the service's settings give them. Thread-safe. */
@Singleton
public final class BrokerAccess {

    private final RabbitConnectionFactoryConfig factory;
    private final MessagingConfiguration configuration;
    private final ManagementApi management;

    BrokerAccess(RabbitConnectionFactoryConfig factory, Settings.Source settings) {
        this.factory = factory;
        configuration = Settings.read(MessagingConfiguration.class, settings);
        management = management(Duration.ofSeconds(5));
    }

    ConnectionFactory factory() {
        return factory;
    }

    List<Address> nodes() {
        return factory.getAddresses().orElseGet(() -> List.of(new Address(factory.getHost(), factory.getPort())));
    }

    public ManagementApi management(Duration timeout) {
        return new ManagementApi(configuration.managementUri(), factory, timeout);
    }

    /**
     * Returns the number of messages in each queue whose name has this suffix, by the name without it. That needs no
     * permission on the queues. The result is empty if the management API is not configured.
     */
    public Map<String, Long> queueLengths(String suffix) throws IOException, InterruptedException {
        if (!management.isConfigured()) {
            return Map.of();
        }
        String query = "?page=1&page_size=500&columns=name,messages&use_regex=true&name="
                + ManagementApi.encoded(suffix.replace(".", "\\.") + "$");
        return management
                .get(management.inVhost("queues") + query)
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(
                        it -> it.path("name").asText().replace(suffix, ""),
                        it -> it.path("messages").asLong()));
    }
}
