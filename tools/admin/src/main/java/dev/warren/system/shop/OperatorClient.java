package dev.warren.system.shop;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.edge.problem.SafeValues;
import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.system.http.ServiceCalls;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gets an operator's token from an identity provider with OAuth's client credentials grant, as Prometheus does. */
public final class OperatorClient {

    public static final String TOKEN_URL = "SHOP_OPERATOR_TOKEN_URL";
    public static final String CLIENT_ID = "SHOP_OPERATOR_CLIENT_ID";
    public static final String CLIENT_SECRET = "SHOP_OPERATOR_CLIENT_SECRET";
    public static final String SCOPE = "SHOP_OPERATOR_SCOPE";
    public static final String AUDIENCE = "SHOP_OPERATOR_AUDIENCE";
    public static final List<String> SETTINGS = List.of(TOKEN_URL, CLIENT_ID, CLIENT_SECRET, SCOPE, AUDIENCE);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Map<String, String> settings;

    private OperatorClient(Map<String, String> settings) {
        this.settings = settings;
    }

    static Optional<OperatorClient> in(Map<String, String> environment) {
        return environment.containsKey(TOKEN_URL) ? Optional.of(new OperatorClient(environment)) : Optional.empty();
    }

    /** @throws LocalException {@code NO_TOKEN} */
    public String token() {
        String form = "grant_type=client_credentials"
                + ServiceCalls.parameter("scope", Optional.ofNullable(settings.get(SCOPE)))
                + ServiceCalls.parameter("audience", Optional.ofNullable(settings.get(AUDIENCE)));
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            String login = encoded(CLIENT_ID) + ":" + encoded(CLIENT_SECRET);
            String basic = Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
            var response = send(http, request(form).header("Authorization", "Basic " + basic));
            // A provider may accept a client's secret only in the form.
            if (response.statusCode() == 400 || response.statusCode() == 401) {
                response = send(
                        http,
                        request(form + "&client_id=" + encoded(CLIENT_ID) + "&client_secret="
                                + encoded(CLIENT_SECRET)));
            }
            if (response.statusCode() != 200) {
                throw failure("it returned %s %s".formatted(response.statusCode(), SafeValues.cut(response.body())));
            }
            return Optional.ofNullable(new ObjectMapper()
                            .readTree(response.body())
                            .path("access_token")
                            .textValue())
                    .orElseThrow(() -> failure("its response has no access_token"));
        } catch (IOException e) {
            throw failure(Failures.describe(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("the request was interrupted");
        }
    }

    private HttpRequest.Builder request(String form) {
        return HttpRequest.newBuilder(URI.create(settings.getOrDefault(TOKEN_URL, "")))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
    }

    private static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private String encoded(String setting) {
        return URLEncoder.encode(settings.getOrDefault(setting, ""), StandardCharsets.UTF_8);
    }

    private LocalException failure(String cause) {
        return new LocalException(
                "NO_TOKEN",
                "%s gave the client %s no token: %s. Check the issuer and the settings SHOP_OPERATOR_*."
                        .formatted(settings.get(TOKEN_URL), settings.get(CLIENT_ID), cause));
    }
}
