package dev.warren.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.docker.compose.core.ConnectionPorts;
import org.springframework.boot.docker.compose.core.RunningService;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.testcontainers.rabbitmq.RabbitMQContainer;

/** The containers are fakes, so that the test needs no Docker. No connection is opened. */
@Isolated
class ServiceConnectionTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(ServiceConnectionAutoConfiguration.class, SpringAmqpAutoConfiguration.class))
            .withPropertyValues("spring.rabbitmq.addresses=amqp://other:other@localhost:1/other");

    static class Containers {

        @Bean
        @ServiceConnection
        RabbitMQContainer broker() {
            return new FakeContainer().withAdminUser("tester").withAdminPassword("p@ss");
        }
    }

    static class FakeContainer extends RabbitMQContainer {

        FakeContainer() {
            super("rabbitmq:4");
        }

        @Override
        public void start() {}

        @Override
        public void stop() {}

        @Override
        public String getHost() {
            return "127.0.0.1";
        }

        @Override
        public Integer getMappedPort(int port) {
            return port + 30_000;
        }
    }

    @Test
    void a_test_container_overrides_the_properties() {
        assertConnectsTo(application.withUserConfiguration(Containers.class), "tester p@ss 127.0.0.1 35672 /");
    }

    @Test
    void a_compose_service_overrides_the_properties() {
        var ports = fake(ConnectionPorts.class, Map.of("get", 45_672));
        var service = fake(
                RunningService.class,
                Map.of(
                        "host",
                        "127.0.0.1",
                        "ports",
                        ports,
                        "env",
                        Map.of("RABBITMQ_DEFAULT_USER", "developer"),
                        "labels",
                        Map.of()));

        assertConnectsTo(
                application.withBean(
                        ServiceConnectionDetails.class, () -> DockerComposeConnectionFactory.details(service)),
                "developer guest 127.0.0.1 45672 /");
    }

    private static <T> T fake(Class<T> type, Map<String, Object> results) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> results.get(method.getName())));
    }

    private static void assertConnectsTo(ApplicationContextRunner application, String expected) {
        application.run(context -> {
            var client = context.getBean(CachingConnectionFactory.class).getRabbitConnectionFactory();

            assertThat(SpringAmqpAutoConfigurationTest.describe(client)).isEqualTo(expected + " false");
        });
    }
}
