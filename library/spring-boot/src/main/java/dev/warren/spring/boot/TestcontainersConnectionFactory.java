package dev.warren.spring.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionDetailsFactory;
import org.springframework.boot.testcontainers.service.connection.ContainerConnectionSource;
import org.testcontainers.rabbitmq.RabbitMQContainer;

/** Supports {@code @ServiceConnection} on a RabbitMQ container. Spring Boot skips it without Testcontainers. */
final class TestcontainersConnectionFactory
        extends ContainerConnectionDetailsFactory<RabbitMQContainer, ServiceConnectionDetails> {

    @Override
    protected ServiceConnectionDetails getContainerConnectionDetails(
            ContainerConnectionSource<RabbitMQContainer> source) {
        return new WarrenContainerDetails(source);
    }

    private static final class WarrenContainerDetails extends ContainerConnectionDetails<RabbitMQContainer>
            implements ServiceConnectionDetails {

        WarrenContainerDetails(ContainerConnectionSource<RabbitMQContainer> source) {
            super(source);
        }

        @Override
        public RabbitAddress address() {
            RabbitMQContainer broker = getContainer();
            var node = RabbitAddress.parse(sslBundle() == null ? broker.getAmqpUrl() : broker.getAmqpsUrl());
            return new RabbitAddress(
                    node.secure(), broker.getAdminUsername(), broker.getAdminPassword(), node.host(), node.port(), "/");
        }

        @Override
        public @Nullable SslBundle sslBundle() {
            return getSslBundle();
        }
    }
}
