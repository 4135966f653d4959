package dev.warren.system.shop;

import static dev.warren.system.http.ServiceCalls.parameter;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.HttpClients;
import dev.warren.messaging.deadletters.Filter;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Calls the dead letter routes of a console, or those of a service of the shop. Blocks until the service responds. */
public final class DeadLetterClient implements DeadLetterOperations {

    /** Holds the value of the Authorization header. An option would show it in the list of processes. */
    public static final String AUTHORIZATION = "WARREN_CONSOLE_AUTHORIZATION";

    private static final int HIGHEST_PORT = 65_535;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** A forecast runs the handler on every matching dead letter. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofHours(1);

    /** The application's CSRF token is tied to a cookie. */
    private final HttpClient http;

    /** All have the same routes, except for discarding and forecasting. */
    private enum Server {
        CONSOLE,
        ACTUATOR,
        SHOP
    }

    private final Server server;
    private final String api;
    private final Map<String, String> credentials;

    private DeadLetterClient(Server server, String api, Map<String, String> credentials) {
        this.http = HttpClients.builder(URI.create(api), Duration.ofSeconds(10))
                .cookieHandler(new CookieManager())
                .build();
        this.server = server;
        this.api = api;
        this.credentials = credentials;
    }

    /** @param token an operator's; empty if the shop is not secured */
    public static DeadLetterClient ofShop(String url, Optional<String> token) {
        return new DeadLetterClient(
                Server.SHOP,
                url + "/",
                token.map(it -> Map.of("Authorization", "Bearer " + it)).orElse(Map.of()));
    }

    /** @param url the address of the console's page or of the Actuator endpoint */
    public static DeadLetterClient ofConsole(URI url, Optional<String> authorization) {
        if (url.getHost() == null
                || url.getPort() > HIGHEST_PORT
                || url.getUserInfo() != null
                || !String.valueOf(url.getScheme()).matches("https?")) {
            throw new LocalException(
                    "BAD_OPTION",
                    "--url must look like http://localhost:8080/warren, without a user. Put credentials in "
                            + AUTHORIZATION);
        }
        if (!authorization.orElse("").matches("[ -~]*")) {
            throw new LocalException("BAD_OPTION", AUTHORIZATION + " must be one line, such as: Bearer TOKEN");
        }
        var credentials = new HashMap<String, String>();
        authorization.filter(it -> !it.isBlank()).ifPresent(it -> credentials.put("Authorization", it));
        LocalShop.find().flatMap(shop -> shop.consoleCookie(url)).ifPresent(it -> credentials.put("Cookie", it));
        String base = "%s://%s%s/"
                .formatted(
                        url.getScheme(), url.getRawAuthority(), url.getRawPath().replaceFirst("/+$", ""));
        var console = new DeadLetterClient(Server.CONSOLE, base + "api/", credentials);
        // The endpoint has the API's routes directly below its own path, so it reports this one as unknown.
        return console.send(console.request("session")).isNotFound()
                ? new DeadLetterClient(Server.ACTUATOR, base, credentials)
                : console;
    }

    /** Asks a console for the name of its service. */
    public String service() {
        Response session = send(request("session"));
        // Other services use the code NOT_FOUND too.
        if (session.status() == 404
                || (session.status() == 200 && !session.body().has("service"))) {
            throw noConsole(session);
        }
        return accepted(session).path("service").asText();
    }

    @Override
    public JsonNode list(Filter which, int limit) {
        return get("dead-letters?limit=" + limit + query(which));
    }

    @Override
    public Optional<JsonNode> find(UUID id) {
        Response response = send(request("dead-letters/" + id));
        return response.isNotFound() ? Optional.empty() : Optional.of(accepted(response));
    }

    @Override
    public JsonNode discard(UUID id, String reason) {
        String path = "dead-letters/" + id;
        String query = "?" + parameter("reason", Optional.of(reason)).substring(1);
        // A long reason may not fit into the query, but only the console's own API takes it in the body.
        return switch (server) {
            case CONSOLE -> post(path + "/discard", Map.of("reason", reason));
            case ACTUATOR -> post(path + "/discard" + query, Map.of());
            case SHOP -> accepted(send(request(path + query).DELETE()));
        };
    }

    @Override
    public void redrive(UUID id, boolean force) {
        post("dead-letters/%s/redrive?force=%s".formatted(id, force), Map.of());
    }

    @Override
    public JsonNode redrive(Filter which, boolean force) {
        return post("dead-letters/redrive?force=" + force + query(which), Map.of());
    }

    @Override
    public JsonNode progress(UUID redrive) {
        return get("dead-letters/redrives/" + redrive);
    }

    @Override
    public String forecast(Filter which, boolean force) {
        String path = "dead-letters/forecast?force=" + force + query(which);
        JsonNode forecast =
                server == Server.SHOP ? accepted(send(request(path).timeout(CHANGE_TIMEOUT))) : post(path, Map.of());
        return forecast.path("summary").asText();
    }

    private static String query(Filter which) {
        return parameter("status", which.status().map(Enum::name))
                + parameter("type", which.type())
                + parameter("reason", which.reason());
    }

    private JsonNode get(String path) {
        return accepted(send(request(path)));
    }

    private JsonNode post(String path, Map<String, String> body) {
        var request = request(path)
                .timeout(CHANGE_TIMEOUT)
                .header("X-Warren-Console", "1")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(JSON.valueToTree(body).toString()));
        if (server != Server.SHOP) {
            get("session")
                    .path("csrfHeaders")
                    .properties()
                    .forEach(it -> request.header(it.getKey(), it.getValue().asText()));
        }
        return accepted(send(request));
    }

    private HttpRequest.Builder request(String path) {
        var request = HttpRequest.newBuilder(URI.create(api + path))
                .timeout(READ_TIMEOUT)
                .header("Accept", "application/json");
        credentials.forEach(request::header);
        return request;
    }

    private record Response(int status, JsonNode body) {

        boolean isNotFound() {
            return body.path("code").asText().equals("NOT_FOUND");
        }
    }

    private Response send(HttpRequest.Builder builder) {
        HttpRequest request = builder.build();
        try {
            var response = http.send(request, BodyHandlers.ofString());
            return new Response(response.statusCode(), json(response.body()));
        } catch (IOException e) {
            String remedy = server == Server.SHOP ? "./warren status" : "--url";
            throw new LocalException(
                    "NO_ANSWER", "%s is unreachable (%s). Check %s".formatted(api, Failures.describe(e), remedy), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalException("INTERRUPTED", "the call to %s was interrupted".formatted(request.uri()), e);
        }
    }

    private static JsonNode json(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException notFromTheConsole) {
            return MissingNode.getInstance();
        }
    }

    private JsonNode accepted(Response response) {
        JsonNode body = response.body();
        if (response.status() / 100 == 2 && body.isObject()) {
            return body;
        }
        if (body.has("code") && body.has("detail")) {
            throw new LocalException(
                    body.path("code").asText(), body.path("detail").asText());
        }
        if (response.status() == 401 || response.status() == 403 || response.status() / 100 == 3) {
            throw new LocalException(
                    "NOT_SIGNED_IN",
                    "%s answered with status %s. Set %s to a valid Authorization header, such as: Bearer TOKEN"
                            .formatted(api, response.status(), AUTHORIZATION));
        }
        throw noConsole(response);
    }

    private LocalException noConsole(Response response) {
        return new LocalException(
                "NO_CONSOLE",
                "%s answered with status %s and is not a console. Check --url and warren.console.enabled"
                        .formatted(api, response.status()));
    }
}
