package dev.warren.spring.boot;

import com.rabbitmq.client.ConnectionFactory;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionDetailsFactory;
import org.springframework.boot.docker.compose.service.connection.DockerComposeConnectionSource;
import org.springframework.boot.ssl.SslBundle;

/** Connects to the RabbitMQ service of a Compose file. Spring Boot skips it without its Docker Compose support. */
final class DockerComposeConnectionFactory extends DockerComposeConnectionDetailsFactory<ServiceConnectionDetails> {

    private static final Logger log = LoggerFactory.getLogger(DockerComposeConnectionFactory.class);

    DockerComposeConnectionFactory() {
        super("rabbitmq");
    }

    @Override
    protected @Nullable ServiceConnectionDetails getDockerComposeConnectionDetails(
            DockerComposeConnectionSource source) {
        return details(source.getRunningService());
    }

    /** Returns null if the service does not publish its AMQP port, as one that is only used for streams may not. */
    static @Nullable ServiceConnectionDetails details(RunningService service) {
        try {
            return new WarrenComposeDetails(service);
        } catch (IllegalStateException e) {
            log.info("Warren does not connect to the Compose service {}: {}", service.name(), e.getMessage());
            return null;
        }
    }

    private static final class WarrenComposeDetails extends DockerComposeConnectionDetails
            implements ServiceConnectionDetails {

        private final @Nullable SslBundle sslBundle;
        private final RabbitAddress address;

        WarrenComposeDetails(RunningService service) {
            super(service);
            sslBundle = getSslBundle(service);
            boolean secure = sslBundle != null;
            address = new RabbitAddress(
                    secure,
                    credential(service.env(), "RABBITMQ_DEFAULT_USER", "RABBITMQ_USERNAME"),
                    credential(service.env(), "RABBITMQ_DEFAULT_PASS", "RABBITMQ_PASSWORD"),
                    service.host(),
                    service.ports().get(ConnectionFactory.portOrDefault(ConnectionFactory.USE_DEFAULT_PORT, secure)),
                    "/");
        }

        /** The official image and Bitnami's name their variables differently. */
        private static String credential(Map<String, @Nullable String> variables, String official, String bitnami) {
            return Objects.requireNonNullElse(variables.getOrDefault(official, variables.get(bitnami)), "guest");
        }

        @Override
        public RabbitAddress address() {
            return address;
        }

        @Override
        public @Nullable SslBundle sslBundle() {
            return sslBundle;
        }
    }
}
