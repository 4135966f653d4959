package dev.warren.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.Certificates;
import dev.warren.local.Ports;
import dev.warren.local.RabbitInstallation;
import dev.warren.messaging.UntrustedPeerException;
import dev.warren.system.launcher.DatabasePart;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.Service;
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
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The whole system over TLS, as an operator starts and uses it, in a project folder of its own. */
@EnabledIfSystemProperty(named = "warren.long", matches = "true", disabledReason = "it takes more than a minute")
class EncryptedIT {

    @TempDir
    Path project;

    @BeforeEach
    void a_built_project_on_a_machine_with_free_ports() throws IOException {
        assumeThat(List.of(5672, 15672, 8080, 8081, 8082, 8083, 1025, 8025))
                .as("the usual ports are free")
                .allMatch(Ports::isFree);
        assumeThat(RabbitInstallation.find()).isPresent();
        for (String module : modules()) {
            Files.createSymbolicLink(
                    project.resolve(module),
                    Path.of("../..", module).toAbsolutePath().normalize());
        }
    }

    private static List<String> modules() {
        return Stream.concat(
                        Stream.of("pom.xml", "tools", "deploy"),
                        Service.ALL.stream().map(Service::label))
                .toList();
    }

    @AfterEach
    void leave_nothing() throws Exception {
        if (Files.exists(project.resolve(".warren"))) {
            warren("down");
        }
        for (String module : modules()) {
            Files.deleteIfExists(project.resolve(module));
        }
    }

    @Test
    void orders_go_their_way_over_TLS_and_nobody_is_answered_without_it() throws Exception {
        var certificates = new Certificates(project.resolve(".warren/tls"));
        assertThat(warren("up", "--tls"))
                .contains("Warren is up.", certificates.authority().toString());

        assertThat(warren("demo")).contains("CONFIRMED", "CANCELLED");
        assertThat(warren("status")).contains("Everything runs.", "amqps://127.0.0.1:5672");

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
        String database = new DatabasePart(new Home(project), Map.of())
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
                        wrong -> wrong.filter(it -> it.startsWith("does not accept our certificate"))
                                .isPresent());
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

    private String warren(String... arguments) throws Exception {
        ProcessBuilder builder = Script.warren(project, arguments);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
