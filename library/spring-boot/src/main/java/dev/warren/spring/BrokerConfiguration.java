package dev.warren.spring;

import com.rabbitmq.client.Address;
import dev.warren.internal.amqp.Tls;
import java.util.List;
import java.util.Objects;
import org.springframework.amqp.rabbit.connection.AbstractConnectionFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/**
 * Takes the connection settings from Spring AMQP's connection factory. That type is the same in every Spring Boot,
 * unlike the properties, connection details and customizers that it is built from.
 */
@Configuration(proxyBeanMethods = false)
class BrokerConfiguration {

    @Bean
    BrokerConnection warrenBrokerConnection(ObjectProvider<ConnectionFactory> factories, Environment environment) {
        return builder -> {
            var connections = connections(factories);
            // A copy: the runtime recovers its connections in its own way.
            var client = connections.getRabbitConnectionFactory().clone();
            // With an SSL bundle, some versions of Spring Boot do not apply this property or its default.
            Tls.markConfigured(
                    client, environment.getProperty("spring.rabbitmq.ssl.verify-hostname", Boolean.class, true));
            return builder.broker(client, nodes(connections));
        };
    }

    private static AbstractConnectionFactory connections(ObjectProvider<ConnectionFactory> factories) {
        var factory = factories.getIfAvailable();
        if (factory instanceof AbstractConnectionFactory connections) {
            return connections;
        }
        throw new IllegalStateException(("Warren takes its RabbitMQ settings from a CachingConnectionFactory bean,"
                        + " but found %s. Define such a bean as @Primary, or do not exclude RabbitAutoConfiguration")
                .formatted(factory == null ? "none" : factory.getClass().getName()));
    }

    /** Spring AMQP exposes the addresses to subclasses only. */
    @SuppressWarnings("unchecked")
    private static List<Address> nodes(AbstractConnectionFactory broker) {
        var addresses = Objects.requireNonNull(
                ReflectionUtils.findMethod(AbstractConnectionFactory.class, "getAddresses"), "getAddresses");
        ReflectionUtils.makeAccessible(addresses);
        var nodes = (List<Address>) ReflectionUtils.invokeMethod(addresses, broker);
        return nodes == null ? List.of(new Address(broker.getHost(), broker.getPort())) : List.copyOf(nodes);
    }
}
