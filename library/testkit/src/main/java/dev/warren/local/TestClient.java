package dev.warren.local;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks a service over HTTP, as its callers do. Each call blocks until the answer is there, two minutes at most. Thread-safe. For tests. */
public final class TestClient {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** What no caller is to learn of our inside. */
    private static final Pattern INSIDE =
            Pattern.compile("Exception|dev\\.warren|java\\.|jakarta|jackson|micronaut|\\bat [a-z]+\\.|`");

    private final HttpClient http = HttpClient.newHttpClient();
    private final URI service;

    public TestClient(URI service) {
        this.service = service;
    }

    /** What came back. */
    public record Answer(HttpResponse<String> response) {

        public int status() {
            return response.statusCode();
        }

        public String text() {
            return response.body();
        }

        /** The first value; null if there is none. */
        public @Nullable String header(String name) {
            return response.headers().firstValue(name).orElse(null);
        }

        public JsonNode json() {
            try {
                return JSON.readTree(text());
            } catch (JsonProcessingException e) {
                throw new AssertionError("The response is not JSON: " + text(), e);
            }
        }

        /** Of what it tells of. */
        public String id() {
            return json().get("id").asText();
        }

        /** Its JSON if it has this status; otherwise the test has failed, and shows what came instead. */
        public JsonNode json(int status) {
            require(status() == status, "must have status " + status);
            return json();
        }

        /** As {@link #json(int)}, of what is to be a problem: holds it to all that is true of every one. */
        public JsonNode problem(int status, String code) {
            JsonNode problem = json(status);
            require(problem.path("code").asText().equals(code), "must have code " + code);
            require(
                    "application/problem+json".equals(header("Content-Type")),
                    "must have content type application/problem+json");
            require(problem.path("type").asText().equals("about:blank"), "must have type about:blank");
            require(problem.path("status").asInt() == status, "must repeat its status in the body");
            require(!problem.path("title").asText().isBlank(), "must have a title");
            require(!problem.path("detail").asText().isBlank(), "must have a detail");
            require(
                    problem.path("instance")
                            .asText()
                            .equals(response.request().uri().getRawPath()),
                    "must have the request path as its instance");
            require(!INSIDE.matcher(text()).find(), "must not reveal implementation details");
            return problem;
        }

        private void require(boolean isSo, String rule) {
            if (!isSo) {
                throw new AssertionError(
                        "The response to %s %s but was %s %s".formatted(response.request(), rule, status(), text()));
            }
        }
    }

    /** @param headers names and values in turn */
    public Answer get(String path, String... headers) {
        return send("GET", path, "", headers);
    }

    /**
     * As {@link #get}, of an answer without an end: what was answered is its beginning only, if it is no refusal.
     *
     * @param headers names and values in turn
     */
    public Answer begin(String path, String... headers) {
        return send(
                request(path, headers).build(),
                answer -> answer.statusCode() == 200 ? unread() : BodySubscribers.ofString(StandardCharsets.UTF_8));
    }

    /** @param headers names and values in turn */
    public Answer post(String path, String json, String... headers) {
        return send("POST", path, json, headers);
    }

    /**
     * Sends any request.
     *
     * @param body JSON, unless the headers say otherwise; may be empty
     * @param headers names and values in turn
     */
    public Answer send(String method, String path, String body, String... headers) {
        return send(method, path, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body), headers);
    }

    /** The same with a body that need not be text. */
    public Answer send(String method, String path, BodyPublisher body, String... headers) {
        var request = request(path, headers).method(method, body);
        if (body.contentLength() != 0 && Arrays.stream(headers).noneMatch("Content-Type"::equalsIgnoreCase)) {
            request.header("Content-Type", "application/json");
        }
        return send(request.build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(service + path)).timeout(Await.LIMIT);
        return headers.length == 0 ? request : request.headers(headers);
    }

    private Answer send(HttpRequest request, BodyHandler<String> reader) {
        try {
            return new Answer(http.send(request, reader));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("No response to " + request, e);
        }
    }

    /** Ends a response before its body, which may be endless. */
    public static BodySubscriber<String> unread() {
        return new Unread();
    }

    /** Completes before it cancels, because the client would otherwise report the cancellation as a failure. */
    private static final class Unread implements BodySubscriber<String> {

        @Override
        public CompletionStage<String> getBody() {
            return CompletableFuture.completedStage("");
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.cancel();
        }

        @Override
        public void onNext(List<ByteBuffer> body) {
            // The response is complete already.
        }

        @Override
        public void onError(Throwable thrown) {
            // The response is complete already.
        }

        @Override
        public void onComplete() {
            // The response is complete already.
        }
    }
}
