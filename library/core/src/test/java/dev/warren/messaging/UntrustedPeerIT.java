package dev.warren.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.fixtures.HandshakeServer;
import dev.warren.internal.support.UntrustedPeerException;
import dev.warren.local.TestBroker;
import dev.warren.local.internal.system.Certificates;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real handshakes of the broker's client, which trusts one authority. */
@Tag("slow")
class UntrustedPeerIT {

    private static final Duration NEW = Duration.ZERO;
    private static final String HERE = "ip:127.0.0.1";

    @TempDir
    static Path folder;

    private static Certificates ours;

    @BeforeAll
    static void an_authority_that_is_trusted() {
        ours = new Certificates(folder.resolve("ours")).make("dns:elsewhere.example", NEW);
    }

    @Test
    void a_certificate_by_another_authority_is_refused() {
        var theirs = new Certificates(folder.resolve("theirs")).make(HERE, NEW);

        assertThat(refusal(theirs, ours))
                .startsWith(
                        "UNTRUSTED: the broker presented a certificate from an untrusted certificate authority. Add");
    }

    @Test
    void a_certificate_for_another_name_is_refused() {
        assertThat(refusal(ours, ours))
                .startsWith("UNTRUSTED: the broker presented a certificate for another host name (")
                .contains("127.0.0.1");
    }

    @Test
    void a_certificate_that_has_expired_is_refused() {
        var old = new Certificates(folder.resolve("old")).make(HERE, Duration.ofDays(400));

        assertThat(refusal(old, old))
                .startsWith("UNTRUSTED: the broker presented a certificate that has expired (NotAfter: ")
                .endsWith("). Renew the certificate");
    }

    @Test
    void a_broker_that_speaks_no_TLS_is_told_from_one_that_is_away() {
        assertThat(refusal(TestBroker.get().port(), ours))
                .isEqualTo("UNTRUSTED: the broker does not use TLS. Enable TLS on the server, or connect without TLS");
        assertThat(UntrustedPeerException.of("the broker", connecting(1, ours))).isEmpty();
    }

    private static String refusal(Certificates shown, Certificates trusted) {
        try (var peer = new HandshakeServer(shown)) {
            return refusal(peer.port(), trusted);
        }
    }

    private static String refusal(int port, Certificates trusted) {
        return UntrustedPeerException.of("the broker", connecting(port, trusted))
                .orElseThrow()
                .getMessage();
    }

    /** What came of it. */
    private static Throwable connecting(int port, Certificates trusted) {
        var factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(port);
        factory.useSslProtocol(trusted.context());
        return catchThrowable(factory::newConnection);
    }
}
