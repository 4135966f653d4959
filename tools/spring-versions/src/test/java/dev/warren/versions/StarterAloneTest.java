package dev.warren.versions;

import static dev.warren.versions.TestApplication.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.shop.Orders;
import dev.warren.fixtures.SocketListener;
import dev.warren.local.internal.system.Certificates;
import dev.warren.spring.WarrenTemplate;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;

/** The starter is the application's only dependency for RabbitMQ and for migrations. */
class StarterAloneTest {

    private static Certificates certificates;

    @AutoClose
    private final TestApplication application = new TestApplication();

    @AutoClose
    private final SocketListener tls = new SocketListener(certificates.context().getServerSocketFactory(), this::forwardToBroker);

    @BeforeAll
    static void make_a_certificate_for_localhost(@TempDir Path folder) {
        certificates = new Certificates(folder).make("dns:localhost", Duration.ZERO);
    }

    @Test
    void it_adds_its_own_health_and_tables_and_no_others() throws Exception {
        var context = application.start(
                List.of(),
                "spring.rabbitmq.addresses=" + secure("localhost"),
                "spring.rabbitmq.ssl.bundle=broker",
                trustedBundle());

        application.handlesAnEvent();
        assertThat(application.health()).startsWith("200").contains("\"warren\":{", "\"warrenLiveness\":{\"status\":\"UP\"}").doesNotContain("\"rabbit\"");
        assertThat(application.warnings()).isEmpty();
        assertThat(context.getBeansOfType(Flyway.class)).isEmpty();
        assertThat(application.tables()).contains("messaging_schema_history").doesNotContain("flyway_schema_history");
    }

    @Test
    void spring_amqp_and_its_health_work_and_a_node_that_is_down_is_skipped() throws Exception {
        var vhost = application.vhost;
        var context = application.start(
                List.of(Echo.class),
                "spring.rabbitmq.addresses=127.0.0.1:%s,%s:%s".formatted(closedPort(), vhost.host(), vhost.port()),
                "spring.rabbitmq.cache.channel.size=5",
                "management.endpoint.health.group.broker.include=rabbit",
                "spring.rabbitmq.virtual-host=" + vhost.name(),
                "spring.rabbitmq.username=" + vhost.user(),
                "spring.rabbitmq.password=" + vhost.password());

        application.handlesAnEvent();
        context.getBean(Echo.class).receivesWhatItSends();
        assertThat(application.health()).startsWith("200").contains("\"rabbit\":{");
    }

    @Test
    void a_listener_with_a_circuit_breaker_and_a_rate_limit_outlasts_an_outage() {
        var context = application.start(List.of(Courier.class), "spring.rabbitmq.addresses=" + application.vhost.amqpUri());
        var warren = context.getBean(WarrenTemplate.class).warren();
        var courier = context.getBean(Courier.class);
        var orders = Stream.generate(() -> context.getBean(Orders.class).place("book")).limit(12).toList();
        eventually().untilAsserted(() -> assertThat(warren.health().toString()).contains("open since"));

        courier.isAvailable = true;

        eventually().untilAsserted(() -> assertThat(courier.notified).containsExactlyInAnyOrderElementsOf(orders));
    }

    @Test
    void a_certificate_of_an_unknown_authority_is_refused() {
        var context = application.start(List.of(), "spring.rabbitmq.addresses=" + secure("localhost"));

        awaitRefusal(context, "PKIX path|untrusted certificate authority");
    }

    @Test
    void a_certificate_for_another_host_is_refused() {
        var context = application.start(
                List.of(),
                "spring.rabbitmq.addresses=" + secure("127.0.0.1"),
                "spring.rabbitmq.ssl.bundle=broker",
                trustedBundle());

        awaitRefusal(context, "No subject alternative names|another host name");
    }

    private static void awaitRefusal(ApplicationContext context, String reason) {
        var warren = context.getBean(WarrenTemplate.class).warren();
        eventually().untilAsserted(() -> assertThat(warren.health().toString()).containsPattern(reason));
    }

    private String secure(String host) {
        var vhost = application.vhost;
        return "amqps://%s:%s@%s:%s/%s".formatted(vhost.user(), vhost.password(), host, tls.port(), vhost.name());
    }

    private static String trustedBundle() {
        return "spring.ssl.bundle.pem.broker.truststore.certificate=" + certificates.authority().toUri();
    }

    private int closedPort() {
        tls.close();
        return tls.port();
    }

    private void forwardToBroker(Socket client) {
        try (client;
                var broker = new Socket(application.vhost.host(), application.vhost.port())) {
            Thread.startVirtualThread(() -> copy(broker, client));
            copy(client, broker);
        } catch (IOException e) {
            throw new IllegalStateException("Could not reach the test broker", e);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The client refused the certificate, or one side closed the connection.
        }
    }
}
