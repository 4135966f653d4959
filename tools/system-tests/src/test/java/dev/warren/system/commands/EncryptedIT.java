package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.support.UntrustedPeerException;
import dev.warren.local.internal.system.Certificates;
import dev.warren.system.launcher.DatabasePart;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.NeedsNoSystem;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.sql.DriverManager;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The whole system over TLS, as an operator starts and uses it, in a project folder of its own. */
@NeedsNoSystem
@Order(NeedsNoSystem.LATE)
@Tag("slow")
class EncryptedIT {

    @RegisterExtension
    final ScratchProject project = new ScratchProject();

    @Test
    void orders_go_their_way_over_TLS_and_nobody_is_answered_without_it() throws Exception {
        var certificates = new Certificates(project.folder().resolve(".warren/tls"));
        assertThat(project.warren("up", "--tls"))
                .contains("Warren is up.", certificates.authority().toString());

        assertThat(project.warren("demo")).contains("CONFIRMED", "CANCELLED");
        assertThat(project.warren("status")).contains("All components are running.", "amqps://127.0.0.1:5672");

        // notification-service passes it on to order-service.
        var orders = HttpRequest.newBuilder(URI.create("https://localhost:8083/orders?limit=1"))
                .build();
        try (var client =
                HttpClient.newBuilder().sslContext(certificates.context()).build()) {
            assertThat(client.send(orders, BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
        }
        try (var client = HttpClient.newHttpClient()) {
            assertThatThrownBy(() -> client.send(orders, BodyHandlers.ofString()))
                    .hasMessageContaining("unable to find valid certification path");
        }
        String database = new DatabasePart(new Home(project.folder()), Map.of())
                .environmentOf(Service.ORDER)
                .get("DATASOURCES_DEFAULT_URL");
        assertThatThrownBy(() -> DriverManager.getConnection(
                        database.replaceFirst("\\?.*", "?sslmode=disable"), "orders", "any"))
                .hasMessageContaining("no encryption");
        var broker = new ConnectionFactory();
        broker.setHost("localhost");
        broker.setPort(5672);
        broker.useSslProtocol(trusting(certificates.authority()));
        // The broker says why and hangs up: now and then the end overtakes the reason.
        await().until(
                        () -> UntrustedPeerException.wrong(catchThrowable(broker::newConnection)),
                        wrong -> wrong.filter(it -> it.startsWith("rejected this service's client certificate"))
                                .isPresent());

        // On this system, because another start would take a minute.
        new DevelopmentLoop(project).check();
        new InspectionRecipes(project, certificates).check();
    }

    /** A client without a certificate of its own. */
    private static SSLContext trusting(Path authority) throws GeneralSecurityException, IOException {
        var trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (var pem = Files.newInputStream(authority)) {
            trusted.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        var managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        var context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }
}
