package dev.warren.edge.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.edge.testing.Announced;
import dev.warren.fixtures.HandshakeServer;
import dev.warren.local.Await;
import dev.warren.local.internal.system.Certificates;
import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.test.support.TestPropertyProvider;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An edge that serves HTTPS, speaks HTTP/2 as well, and calls itself as an instance of another service. */
@MicronautTest(transactional = false)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class EncryptedGatewayTest implements TestPropertyProvider {

    @TempDir
    static Path folder;

    private Certificates certificates;

    @Inject
    Announced announced;

    @Inject
    EmbeddedServer server;

    /** For the name of the service that it poses as, and for no address. */
    @Override
    public Map<String, String> getProperties() {
        certificates = new Certificates(folder.resolve("tls")).make("dns:localhost,dns:carrier", Duration.ZERO);
        return Map.of(
                "warren.gateway.timeout",
                "10m",
                "micronaut.server.port",
                "-1",
                "micronaut.server.http-version",
                "2.0",
                "micronaut.server.ssl.enabled",
                "true",
                "micronaut.certificate.file.server.path",
                certificates.server().toString(),
                "micronaut.certificate.file.authority.path",
                certificates.authority().toString(),
                "micronaut.http.services.gateway.ssl.enabled",
                "true",
                "micronaut.http.services.gateway.ssl.trust-name",
                "authority");
    }

    /** An instance is believed by the name of its service. */
    @BeforeEach
    void itIsItsOwnNeighbour() {
        announced.all().add(Announced.instance("carrier", server.getPort()));
    }

    @ParameterizedTest
    @EnumSource(Version.class)
    void it_is_spoken_with_who_speaks_it_and_what_is_passed_on_arrives_as_ever(Version version) throws Exception {
        assertThat(ask(version, "/health", "").statusCode()).isEqualTo(200);
        assertThat(ask(version, "/services/carrier/health", "").body()).contains("\"status\":\"UP\"");
        assertThat(ask(version, "/services/carrier/parcels/nobodys", "").statusCode())
                .isEqualTo(ask(version, "/parcels/nobodys", "").statusCode());
        String large = "x".repeat(60_000);
        assertThat(ask(version, "/parcels", large).body()).contains("MALFORMED_JSON");
        assertThat(ask(version, "/services/carrier/parcels", large).body()).contains("MALFORMED_JSON");
    }

    @ParameterizedTest
    @EnumSource(Version.class)
    void what_is_mended_on_the_way_in_and_out_is_mended_in_every_version(Version version) throws Exception {
        HttpResponse<String> doubled = ask(version, "//health", "");
        assertThat(doubled.statusCode()).isEqualTo(200);
        assertThat(doubled.body()).contains("\"status\":\"UP\"");
        assertThat(doubled.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
        HttpResponse<String> packed = ask(version, "/parcels", "{\"name\":\"not packed\"}", "Content-Encoding", "gzip");
        assertThat(packed.statusCode()).isEqualTo(400);
        assertThat(packed.body()).contains("Content-Encoding");
        assertThat(ask(version, "/parcels", "{}", "Content-Encoding", "br").statusCode())
                .isEqualTo(415);
    }

    @Test
    void an_instance_with_a_certificate_for_another_service_is_not_asked() throws Exception {
        try (var impostor = new HandshakeServer(certificates)) {
            announced.all().add(Announced.instance("sorter", impostor.port()));
            HttpResponse<String> answer = ask(Version.HTTP_1_1, "/services/sorter/health", "");

            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body()).contains("NO_INSTANCE");
        }
    }

    @Test
    void a_new_certificate_is_served_as_soon_as_its_file_has_changed() throws Exception {
        var next = new Certificates(folder.resolve("next")).make("dns:localhost", Duration.ZERO);
        Path file = Files.copy(certificates.server(), folder.resolve("renewed.pem"));
        try (var renewed = ApplicationContext.run(
                EmbeddedServer.class,
                Map.of(
                        "warren.gateway.timeout",
                        "10m",
                        "micronaut.server.port",
                        "-1",
                        "micronaut.server.ssl.enabled",
                        "true",
                        "micronaut.certificate.file.server.path",
                        file.toString()))) {
            var health = HttpRequest.newBuilder(URI.create("https://localhost:" + renewed.getPort() + "/health"));
            assertThatThrownBy(() -> send(health, Version.HTTP_2, next)).hasMessageContaining("certification path");

            // As a whole, so that nobody reads half of it.
            Files.move(next.server(), file, StandardCopyOption.ATOMIC_MOVE);

            await().ignoreExceptions()
                    .until(() -> send(health, Version.HTTP_2, next).statusCode() == 200);
        }
    }

    private HttpResponse<String> ask(Version version, String path, String body, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("https://localhost:" + server.getPort() + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(body));
        }
        HttpResponse<String> answer = send(request, version, certificates);
        assertThat(answer.version()).isEqualTo(version);
        return answer;
    }

    private static HttpResponse<String> send(HttpRequest.Builder request, Version version, Certificates trusted)
            throws IOException, InterruptedException {
        try (var client = HttpClient.newBuilder()
                .sslContext(trusted.context())
                .version(version)
                .build()) {
            return client.send(request.timeout(Await.LIMIT).build(), BodyHandlers.ofString());
        }
    }
}
