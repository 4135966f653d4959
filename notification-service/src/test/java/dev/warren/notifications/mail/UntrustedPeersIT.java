package dev.warren.notifications.mail;

import static dev.warren.notifications.Fixtures.MAIL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.HandshakeServer;
import dev.warren.fixtures.MailSink;
import dev.warren.local.TestClient;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Ports;
import dev.warren.notifications.domain.NotificationSettings.SmtpSettings.Tls;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A JVM that trusts one authority, whose certificate is for {@code localhost} and not for {@code 127.0.0.1}. */
@Isolated("it changes what the whole JVM trusts")
@Tag("slow")
class UntrustedPeersIT {

    private static final String DATABASE =
            "jdbc:postgresql://localhost:%s/notifications?sslmode=verify-full&sslNegotiation=direct&sslfactory=org.postgresql.ssl.DefaultJavaSSLFactory";

    @TempDir
    static Path folder;

    private static Certificates trusted;
    private static SSLContext before;

    @BeforeAll
    static void trust() throws Exception {
        trusted = new Certificates(folder.resolve("trusted")).make("dns:localhost", Duration.ZERO);
        before = SSLContext.getDefault();
        SSLContext.setDefault(trusted.context());
    }

    @AfterAll
    static void trust_as_before() {
        SSLContext.setDefault(before);
    }

    @Test
    void the_health_names_each_peer_that_is_not_trusted_and_says_why() {
        var others = new Certificates(folder.resolve("others")).make("dns:localhost", Duration.ZERO);
        try (var broker = new HandshakeServer(trusted);
                var database = new HandshakeServer(others);
                var service = ApplicationContext.run(
                        EmbeddedServer.class,
                        Map.of(
                                "rabbitmq.uri",
                                "amqps://127.0.0.1:" + broker.port(),
                                "datasources.default.url",
                                DATABASE.formatted(database.port()),
                                "datasources.default.username",
                                "notifications",
                                "micronaut.server.port",
                                "-1"))) {
            var client = new TestClient(service.getURI());
            await().untilAsserted(() -> {
                var told = client.get("/health").json().at("/details/messaging/details");
                assertThat(told.path("broker").asText())
                        .startsWith(
                                "UNTRUSTED: the broker at 127.0.0.1:%s presented a certificate for another host name"
                                        .formatted(broker.port()));
                assertThat(told.path("database").asText())
                        .startsWith(
                                "UNTRUSTED: the database presented a certificate from an untrusted certificate authority");
            });
        }
    }

    @Test
    void a_mail_goes_to_a_server_that_proves_its_name_and_to_no_other() throws Exception {
        try (var sink = MailSink.start(Ports.anyFree(), Ports.anyFree(), trusted)) {
            var byAddress = TestMailer.sendingTo("127.0.0.1", sink.smtpPort(), Tls.IMPLICIT);
            assertThat(byAddress.perform(MAIL)).isEqualTo(MAIL.unknown());
            assertThat(byAddress.unavailableReason())
                    .hasValueSatisfying(it -> assertThat(it)
                            .startsWith(
                                    "UNTRUSTED: the mail server at 127.0.0.1:%s presented a certificate for another host name"
                                            .formatted(sink.smtpPort())));
            assertThat(sink.total()).isZero();
            byAddress.stop();

            var byName = TestMailer.sendingTo("localhost", sink.smtpPort(), Tls.IMPLICIT);
            assertThat(byName.perform(MAIL)).isEqualTo(MAIL.accepted());
            assertThat(sink.total()).isOne();
            byName.stop();
        }
    }

    @Test
    void a_server_that_does_not_offer_to_encrypt_gets_no_mail() throws Exception {
        try (var server = new ScriptedMailServer()) {
            var mailer = TestMailer.sendingTo("127.0.0.1", server.port(), Tls.STARTTLS);
            assertThat(mailer.perform(MAIL)).isEqualTo(MAIL.unknown());
            assertThat(server.commands()).noneMatch(it -> it.startsWith("MAIL"));
            mailer.stop();
        }
    }
}
