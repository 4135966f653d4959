package dev.warren.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.ConnectionFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

@Isolated
class SpringAmqpAutoConfigurationTest {

    @Test
    void the_defaults_are_those_of_spring_boot() {
        assertThat(describe(client(Map.of()))).isEqualTo("guest guest localhost 5672 / false");
    }

    @Test
    void the_first_address_overrides_the_other_properties() {
        var client = client(Map.of(
                "spring.rabbitmq.addresses", "amqps://ann:p%40ss@[::1]/a%2Fb,127.0.0.1:1",
                "spring.rabbitmq.username", "bob",
                "spring.rabbitmq.requested-heartbeat", "7"));

        assertThat(describe(client)).isEqualTo("ann p@ss [::1] 5671 a/b true");
        assertThat(client.getRequestedHeartbeat()).isEqualTo(7);
    }

    @Test
    void tls_changes_the_default_port() {
        assertThat(describe(client(Map.of("spring.rabbitmq.ssl.enabled", "true"))))
                .endsWith("5671 / true");
    }

    @Test
    void a_malformed_address_is_refused_without_its_password() {
        assertThatThrownBy(() -> client(Map.of("spring.rabbitmq.addresses", "http://ann:secret@localhost")))
                .hasMessageContaining("spring.rabbitmq.addresses must have the form")
                .hasMessageNotContaining("secret");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void the_application_starts_with_a_warning_that_names_the_ignored_properties(CapturedOutput output) {
        client(Map.of(
                "spring.rabbitmq.listener.simple.acknowledge-mode", "manual",
                "spring.rabbitmq.cache.channel.size", "3",
                "spring.rabbitmq.publisherReturns", "true",
                "spring.rabbitmq.username", "applied"));

        assertThat(output)
                .contains("These settings are ignored: spring.rabbitmq.cache.channel.size,"
                        + " spring.rabbitmq.listener.simple.acknowledge-mode, spring.rabbitmq.publisher-returns. ");
    }

    @ParameterizedTest
    @CsvSource({
        "management.endpoint.health.group.ready.include=warren, false",
        "management.endpoint.health.group.ready.include[0]=rabbit, true",
        "management.endpoint.health.group.live.exclude=rabbit, true",
        "management.health.rabbit.enabled=true, true",
        "management.health.rabbit.enabled=false, false"
    })
    void the_rabbit_health_indicator_exists_if_the_properties_ask_for_it(String property, boolean exists) {
        new ApplicationContextRunner()
                .withUserConfiguration(SpringAmqpAutoConfiguration.class)
                .withPropertyValues(property)
                .run(context -> assertThat(context.containsBean("rabbitHealthContributor"))
                        .isEqualTo(exists));
    }

    private static ConnectionFactory client(Map<String, Object> properties) {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
            context.register(SpringAmqpAutoConfiguration.class);
            context.refresh();
            return context.getBean(CachingConnectionFactory.class).getRabbitConnectionFactory();
        }
    }

    static String describe(ConnectionFactory client) {
        return String.join(
                " ",
                client.getUsername(),
                client.getPassword(),
                client.getHost(),
                String.valueOf(client.getPort()),
                client.getVirtualHost(),
                String.valueOf(client.isSSL()));
    }
}
