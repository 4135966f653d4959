package dev.warren.extras.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.configuration.SettingsRule;
import dev.warren.edge.discovery.InstanceSource;
import dev.warren.internal.connections.Failures;
import dev.warren.messaging.registry.Instance;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.exceptions.ConfigurationException;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the EndpointSlices of a namespace. While the API server fails, the last known instances stay. Thread-safe. */
@SettingsRule
@Requires(property = "warren.kubernetes.selector", pattern = ".+")
final class Endpoints implements InstanceSource {

    private static final Logger log = LoggerFactory.getLogger(Endpoints.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Path account;
    private final URI slices;
    private final HttpClient http;
    private final ObjectMapper json;
    private final Clock clock;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("kubernetes").daemon().factory());
    private volatile List<Instance> known = List.of();
    private String lastFailure = "";

    Endpoints(KubernetesSettings settings, ObjectMapper json, Clock clock) {
        this.json = json;
        this.clock = clock;
        account = Path.of(settings.account());
        try {
            slices = settings.api()
                    .resolve("/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices?labelSelector=%s"
                            .formatted(
                                    read("namespace"),
                                    URLEncoder.encode(String.valueOf(settings.selector()), StandardCharsets.UTF_8)));
            var tls = (JdkSslContext) SslContextBuilder.forClient()
                    .sslProvider(SslProvider.JDK)
                    .trustManager(account.resolve("ca.crt").toFile())
                    .build();
            http = HttpClient.newBuilder()
                    .sslContext(tls.context())
                    .connectTimeout(TIMEOUT)
                    .build();
        } catch (IOException e) {
            throw new ConfigurationException(
                    ("warren.kubernetes.account must be a directory that contains token, ca.crt and"
                                    + " namespace but was %s. Enable automountServiceAccountToken for the pod.")
                            .formatted(account),
                    e);
        }
        thread.scheduleWithFixedDelay(this::poll, 0, settings.interval().toMillis(), TimeUnit.MILLISECONDS);
    }

    private String read(String file) throws IOException {
        return Files.readString(account.resolve(file)).strip();
    }

    private void poll() {
        try {
            // Read each time: Kubernetes renews the token in its file.
            var request = HttpRequest.newBuilder(slices)
                    .header("Authorization", "Bearer " + read("token"))
                    .timeout(TIMEOUT)
                    .build();
            var response = http.send(request, BodyHandlers.ofByteArray());
            JsonNode list = json.readTree(response.body());
            if (response.statusCode() != 200) {
                throw new IOException(
                        response.statusCode() + " " + list.path("message").asText());
            }
            known = Slices.instances(list, clock.instant());
            lastFailure = "";
        } catch (IOException | RuntimeException e) {
            String failure = Failures.describe(e);
            if (!failure.equals(lastFailure)) {
                log.warn(
                        "The Kubernetes API request to {} failed; the last known instances remain in use: {}",
                        slices,
                        failure);
            }
            lastFailure = failure;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public List<Instance> instances() {
        return known;
    }

    @PreDestroy
    void close() {
        thread.shutdownNow();
        http.shutdownNow();
    }
}
