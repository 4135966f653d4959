package dev.warren.system.timings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.security.TokenSigner;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.launcher.LocalTokens;
import dev.warren.system.shop.SecretFile;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Predicate;

/** Calls the shop through order-service, as clients do, and fails on any status but the expected one. Thread-safe. */
final class ShopClient {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TOKEN_LIFETIME = Duration.ofDays(1);

    final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    final URI base;
    final String operator;
    private final TokenSigner signer;

    ShopClient(IsolatedShop shop) {
        base = URI.create(shop.state().url(Service.ORDER));
        signer = SecretFile.signer(new LocalTokens(shop.home).secretFile());
        operator = signer.operator("timings", TOKEN_LIFETIME);
    }

    String tokenOf(String customer) {
        return signer.customer(UUID.fromString(customer), TOKEN_LIFETIME);
    }

    /** @param line the method and the path, such as {@code GET /orders} */
    HttpRequest.Builder request(String line, String body, String token) {
        String[] words = line.split(" ", 3);
        var request = HttpRequest.newBuilder(base.resolve(words[1]))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token);
        if (words[0].equals("POST")) {
            request.header("Idempotency-Key", UUID.randomUUID().toString());
        }
        return body.isEmpty()
                ? request.method(words[0], BodyPublishers.noBody())
                : request.header("Content-Type", "application/json").method(words[0], BodyPublishers.ofString(body));
    }

    byte[] send(HttpRequest request, int status) {
        try {
            var response = http.send(request, BodyHandlers.ofByteArray());
            if (response.statusCode() != status) {
                throw new LocalException(
                        "NOT_MEASURED",
                        "%s must return %s but returned %s %s"
                                .formatted(
                                        request,
                                        status,
                                        response.statusCode(),
                                        new String(response.body(), StandardCharsets.UTF_8)));
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(request + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalException("INTERRUPTED", "interrupted while waiting for " + request, e);
        }
    }

    /** Calls as an operator. */
    JsonNode call(int status, String line, String body) {
        try {
            return JSON.readTree(send(request(line, body, operator).build(), status));
        } catch (IOException e) {
            throw new UncheckedIOException(line + " did not return JSON", e);
        }
    }

    JsonNode get(String path) {
        return call(200, "GET " + path, "");
    }

    /** Returns the text at a JSON pointer of the answer, as soon as there is one. */
    String awaitText(String path, String pointer) {
        awaitAnswer(path, answer -> answer.at(pointer).isTextual());
        return get(path).at(pointer).asText();
    }

    void awaitValue(String path, String pointer, String value) {
        awaitAnswer(path, answer -> answer.at(pointer).asText().equals(value));
    }

    void awaitAnswer(String path, Predicate<JsonNode> condition) {
        if (!Await.until(TIMEOUT, Duration.ofMillis(10), () -> condition.test(get(path)))) {
            throw new LocalException(
                    "NOT_MEASURED", "%s did not reach the expected state, and returns %s".formatted(path, get(path)));
        }
    }
}
