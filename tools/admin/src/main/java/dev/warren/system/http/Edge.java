package dev.warren.system.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.internal.system.HttpClients;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** An HTTP client for one service. Thread-safe; calls block. */
public final class Edge {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final URI base;
    private final Duration timeout;
    private final Optional<String> token;

    public Edge(URI base) {
        this(base, TIMEOUT, Optional.empty());
    }

    private Edge(URI base, Duration timeout, Optional<String> token) {
        this.base = base;
        this.timeout = timeout;
        this.token = token;
    }

    public URI uri(String path) {
        return base.resolve(path);
    }

    /** Returns the address of an order on the live page. */
    public URI pageOf(String order) {
        return base.resolve("/#/orders/" + order);
    }

    /** Returns a client with another timeout. */
    public Edge within(Duration timeout) {
        return new Edge(base, timeout, token);
    }

    /** Returns a client that sends this token. */
    public Edge with(String bearerToken) {
        return new Edge(base, timeout, Optional.of(bearerToken));
    }

    /**
     * A response.
     *
     * @param body a missing node if it had none
     * @param retryAfter in seconds
     */
    public record Answer(int status, JsonNode body, OptionalLong retryAfter) {

        /** The body, if the status is the expected one. */
        public JsonNode expect(int expected) {
            if (status != expected) {
                throw new IllegalStateException(
                        "Expected HTTP status %s but got %s %s".formatted(expected, status, body));
            }
            return body;
        }
    }

    public Answer get(String path) throws IOException {
        return send(request(path).GET());
    }

    /** Returns the body of a 200 response, and throws an unchecked exception otherwise. */
    public JsonNode read(String path) {
        try {
            return get(path).expect(200);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns false if the service is not ready, or does not respond. */
    public boolean isReady() {
        try {
            return get("/health/readiness").status() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the failing details of the service's health check; none if it does not respond. */
    public List<String> troubles() {
        try {
            return get("/health")
                    .body()
                    .at("/details/messaging/details")
                    .propertyStream()
                    .filter(it -> it.getValue().isTextual() && !it.getKey().equals("outbox"))
                    .filter(it -> !List.of("up", "yes").contains(it.getValue().asText()))
                    .map(it -> it.getKey() + ": " + it.getValue().asText())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Returns the state of each instance in the service's registry, by {@code service@port}; none if it does not
     * respond.
     */
    public Map<String, String> known() {
        var states = new TreeMap<String, String>();
        try {
            for (JsonNode item : get("/services").body().path("items")) {
                states.put(
                        item.path("name").asText() + "@" + item.path("port").asInt(),
                        item.path("state").asText());
            }
        } catch (IOException e) {
            states.clear();
        }
        return states;
    }

    /** Returns the sum of the service's metrics whose line matches. */
    public double metric(String lines) throws IOException {
        return text("/prometheus")
                .lines()
                .filter(Pattern.compile(lines).asMatchPredicate())
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** Returns the body of a 200 response as text. */
    public String text(String path) throws IOException {
        var response = exchange(request(path).GET(), BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException("%s must return HTTP status 200 but returned %s %s"
                    .formatted(base.resolve(path), response.statusCode(), response.body()));
        }
        return response.body();
    }

    public Answer post(String path, Object body, Map<String, String> headers) throws IOException {
        var request = request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
        headers.forEach(request::header);
        return send(request);
    }

    public Answer post(String path, Object body) throws IOException {
        return post(path, body, Map.of());
    }

    public Answer post(String path) throws IOException {
        return send(request(path).POST(BodyPublishers.noBody()));
    }

    public Answer delete(String path) throws IOException {
        return send(request(path).DELETE());
    }

    public Answer put(String path, Object body) throws IOException {
        return send(request(path)
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body))));
    }

    private HttpRequest.Builder request(String path) {
        var request = HttpRequest.newBuilder(base.resolve(path)).timeout(timeout);
        token.ifPresent(it -> request.header("Authorization", "Bearer " + it));
        return request;
    }

    private Answer send(HttpRequest.Builder request) throws IOException {
        var response = exchange(request, BodyHandlers.ofByteArray());
        return new Answer(
                response.statusCode(),
                JSON.readTree(response.body()),
                response.headers().firstValueAsLong("Retry-After"));
    }

    private <T> HttpResponse<T> exchange(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body)
            throws IOException {
        try {
            return HttpClients.of(base, TIMEOUT).send(request.build(), body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for an HTTP response");
        }
    }
}
