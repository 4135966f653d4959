package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Workshop.Job;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.Tls;
import dev.warren.local.internal.system.Certificates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Connections that stop carrying data while the relay has more to write than the socket's buffers hold. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class SilentBrokerIT {
    private static final int EVENTS = 12;
    private static SSLContext tls;

    enum Transport {
        PLAIN,
        TLS,
        TLS_BY_CONTEXT_FACTORY
    }

    @BeforeAll
    static void make_a_certificate(@TempDir Path folder) {
        tls = new Certificates(folder).make("ip:127.0.0.1", Duration.ZERO).context();
    }

    @ParameterizedTest
    @EnumSource
    void publishing_and_consuming_resume_after_the_connections_go_silent(Transport transport) throws Exception {
        try (var shop = new Workshop();
                var proxy = proxy(shop, transport)) {
            publishIntoStall(shop, proxy, transport);

            await().untilAsserted(() -> assertThat(shop.done()).hasSize(EVENTS));
        }
    }

    @Test
    void publishing_resumes_if_the_broker_sends_heartbeats_but_reads_nothing() throws Exception {
        try (var shop = new Workshop();
                var proxy = proxy(shop, Transport.PLAIN)) {
            publishIntoStall(shop, proxy, Transport.PLAIN);

            await().until(() -> {
                proxy.sendHeartbeats();
                return proxy.connections() > 2;
            });
            await().untilAsserted(() -> assertThat(shop.done()).hasSize(EVENTS));
        }
    }

    @Test
    void a_factory_without_limits_gets_heartbeats_and_notice_of_alarms_and_is_not_changed() throws Exception {
        try (var shop = new Workshop()) {
            var factory = new ConnectionFactory();
            factory.setUri(shop.vhost.amqpUri() + "?heartbeat=0&connection_timeout=0");
            factory.setClientProperties(Map.of("team", "billing"));

            try (var connection = Connections.open(factory, "the test")) {
                assertThat(connection.getHeartbeat()).isEqualTo(15);
                assertThat(connection.getClientProperties()).containsKey("team");
                assertThat(connection.getClientProperties().get("capabilities"))
                        .asString()
                        .contains("connection.blocked=true");
            }
            assertThat(factory.getRequestedHeartbeat()).isZero();
        }
    }

    private static StallingProxy proxy(Workshop shop, Transport transport) {
        return new StallingProxy(
                shop.vhost,
                transport == Transport.PLAIN ? ServerSocketFactory.getDefault() : tls.getServerSocketFactory());
    }

    private static void publishIntoStall(Workshop shop, StallingProxy proxy, Transport transport) throws Exception {
        var factory = new ConnectionFactory();
        factory.setUri(shop.vhost.amqpUri() + "?heartbeat=2");
        factory.setHost("127.0.0.1");
        factory.setPort(proxy.port());
        switch (transport) {
            case PLAIN -> {}
            case TLS -> factory.useSslProtocol(tls);
            case TLS_BY_CONTEXT_FACTORY -> factory.setSslContextFactory(name -> tls);
        }
        Tls.markConfigured(factory, true);
        shop.start(shop.service()
                .broker(factory)
                .on(
                        Job.class,
                        (job, transaction) ->
                                Workshop.store(transaction, job.name().strip())));
        proxy.stall();
        shop.publish(IntStream.range(0, EVENTS)
                .mapToObj(number -> new Job(number + " ".repeat(700_000)))
                .toArray());
    }
}
