package dev.warren.internal.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads from RabbitMQ's management API as the service's broker user. Not thread-safe. */
final class ManagementApi implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 10;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newHttpClient();
    private final ConnectionFactory broker;
    private final List<URI> nodes;

    ManagementApi(Deployment deployment) {
        broker = deployment.broker();
        nodes = new ArrayList<>(deployment.configuration().managementUri());
    }

    /** Returns the path of a resource of the service's virtual host, such as {@code policies}. */
    String inVhost(String resource) {
        return resource + "/" + encoded(broker.getVirtualHost());
    }

    static String encoded(String segment) {
        return URLEncoder.encode(segment, UTF_8).replace("+", "%20");
    }

    JsonNode get(String path) throws IOException, InterruptedException {
        return read(path, send(path));
    }

    /** Returns a missing node if there is no such resource. */
    JsonNode find(String path) throws IOException, InterruptedException {
        var response = send(path);
        return response.statusCode() == 404 ? MissingNode.getInstance() : read(path, response);
    }

    private JsonNode read(String path, HttpResponse<byte[]> response) throws IOException {
        int status = response.statusCode();
        if (status != 200) {
            String remedy = status == 401 || status == 403
                    ? "Give user %s the tag management, or policymaker if it has that".formatted(broker.getUsername())
                    : "Check messaging.management-uri and the virtual host";
            throw new IOException("/api/%s returned HTTP status %s. %s".formatted(path, status, remedy));
        }
        JsonNode body = JSON.readTree(response.body());
        if (!body.isContainerNode()) {
            throw new IOException("/api/%s returned no data. Check messaging.management-uri".formatted(path));
        }
        return body;
    }

    private HttpResponse<byte[]> send(String path) throws IOException, InterruptedException {
        String login = broker.getUsername() + ":" + broker.getPassword();
        for (int tried = 1; ; tried++) {
            URI node = nodes.getFirst();
            var request = HttpRequest.newBuilder(node.resolve("/api/" + path))
                    .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)))
                    .build();
            // The client's own timeout does not cover the body.
            var response = http.sendAsync(request, BodyHandlers.ofByteArray());
            try {
                return response.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                if (tried == nodes.size()) {
                    throw new IOException("the management API at %s is unavailable (%s). Check messaging.management-uri"
                            .formatted(node.getHost(), Findings.reason(e)));
                }
                Collections.rotate(nodes, -1);
            } finally {
                response.cancel(true);
            }
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
