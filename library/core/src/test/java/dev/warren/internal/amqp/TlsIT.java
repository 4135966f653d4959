package dev.warren.internal.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.fixtures.HandshakeServer;
import dev.warren.internal.support.UntrustedPeerException;
import dev.warren.local.internal.system.Certificates;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The full test run repeats these tests with the oldest supported client, which verifies nothing by default. */
@Tag("slow")
class TlsIT {

    @TempDir
    static Path folder;

    private static Certificates certificates;
    private static HandshakeServer peer;

    private final ConnectionFactory factory = new ConnectionFactory();

    @BeforeAll
    static void start_a_peer_with_a_certificate_for_another_host() {
        certificates = new Certificates(folder).make("dns:elsewhere.example", Duration.ZERO);
        peer = new HandshakeServer(certificates);
    }

    @AfterAll
    static void stop_the_peer() {
        peer.close();
    }

    @Test
    void an_amqps_uri_refuses_an_unknown_authority() throws Exception {
        Tls.setUri(factory, "amqps://127.0.0.1:" + peer.port());

        assertThat(refusal()).contains("untrusted certificate authority");
    }

    @Test
    void a_trusted_certificate_for_another_host_is_refused() {
        factory.setHost("127.0.0.1");
        factory.setPort(peer.port());
        factory.useSslProtocol(certificates.context());
        Tls.markConfigured(factory, true);

        assertThat(refusal()).contains("another host name");
    }

    @Test
    void a_factory_with_the_default_settings_of_the_client_never_trusts_an_unknown_authority() throws Exception {
        factory.setUri("amqps://127.0.0.1:" + peer.port());

        assertThat(refusal()).containsAnyOf("untrusted certificate authority", "UNVERIFIED_TLS");
    }

    private String refusal() {
        var failure = catchThrowable(() -> Connections.open(factory.clone(), "the test"));
        return UntrustedPeerException.of("the broker", failure)
                .map(Throwable::getMessage)
                .orElse(String.valueOf(failure));
    }
}
