package dev.warren.system.launcher;

import static dev.warren.system.launcher.Asking.parameter;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.warren.internal.jdbc.Failures;
import dev.warren.local.LocalException;
import dev.warren.messaging.deadletters.Filter;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** The dead letters of any service that has the console. */
public final class ConsoleLetters implements Letters {

    /** Holds the value of the Authorization header. An option would show it in the list of processes. */
    public static final String AUTHORIZATION = "WARREN_CONSOLE_AUTHORIZATION";

    private static final int HIGHEST_PORT = 65_535;
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** A forecast runs the handler on every matching dead letter. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofHours(1);

    /** The application's CSRF token is tied to a cookie. */
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10))
            .cookieHandler(new CookieManager())
            .build();

    private final String api;
    private final boolean isActuator;
    private final String service;
    private final Optional<String> authorization;
    private final Optional<String> cookie;

    /**
     * Asks the service for its name, and blocks until it answers.
     *
     * @param url the address of the console's page or of the Actuator endpoint
     */
    public ConsoleLetters(URI url, Optional<String> authorization) {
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
        this.authorization = authorization.filter(it -> !it.isBlank());
        cookie = new ConsoleToken(Home.here()).cookieFor(url);
        String base = "%s://%s%s/"
                .formatted(
                        url.getScheme(), url.getRawAuthority(), url.getRawPath().replaceFirst("/+$", ""));
        Response session = send(requestTo(base + "api/session"));
        // The endpoint has the API's routes directly below its own path, so it reports this one as unknown.
        isActuator = session.isNotFound();
        api = isActuator ? base : base + "api/";
        if (isActuator) {
            session = send(request("session"));
        }
        // Other services use the code NOT_FOUND too.
        if (session.status() == 404
                || (session.status() == 200 && !session.body().has("service"))) {
            throw noConsole(base, session);
        }
        service = accepted(session).path("service").asText();
    }

    /** Returns the service's name. */
    public String service() {
        return service;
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
        String path = "dead-letters/%s/discard".formatted(id);
        // Actuator takes parameters only in the query, where a long reason may not fit.
        return isActuator
                ? post(path + "?" + parameter("reason", Optional.of(reason)).substring(1), "{}")
                : post(path, JSON.createObjectNode().put("reason", reason).toString());
    }

    @Override
    public void redrive(UUID id, boolean force) {
        post("dead-letters/%s/redrive?force=%s".formatted(id, force), "{}");
    }

    @Override
    public JsonNode redrive(Filter which, boolean force) {
        return post("dead-letters/redrive?force=" + force + query(which), "{}");
    }

    @Override
    public JsonNode progress(UUID redrive) {
        return get("dead-letters/redrives/" + redrive);
    }

    @Override
    public String forecast(Filter which, boolean force) {
        return post("dead-letters/forecast?force=" + force + query(which), "{}")
                .path("summary")
                .asText();
    }

    private static String query(Filter which) {
        return parameter("status", which.status().map(Enum::name))
                + parameter("type", which.type())
                + parameter("reason", which.reason());
    }

    private JsonNode get(String path) {
        return accepted(send(request(path)));
    }

    private JsonNode post(String path, String json) {
        var request = request(path)
                .timeout(CHANGE_TIMEOUT)
                .header("X-Warren-Console", "1")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json));
        get("session")
                .path("csrfHeaders")
                .properties()
                .forEach(it -> request.header(it.getKey(), it.getValue().asText()));
        return accepted(send(request));
    }

    private HttpRequest.Builder request(String path) {
        return requestTo(api + path);
    }

    private HttpRequest.Builder requestTo(String url) {
        var request =
                HttpRequest.newBuilder(URI.create(url)).timeout(READ_TIMEOUT).header("Accept", "application/json");
        authorization.ifPresent(it -> request.header("Authorization", it));
        cookie.ifPresent(it -> request.header("Cookie", it));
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
            throw new LocalException(
                    "NO_ANSWER",
                    "%s is unreachable (%s). Check --url".formatted(request.uri(), Failures.inWords(e)),
                    e);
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
        if (response.status() == 200 && body.isObject()) {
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
        throw noConsole(api, response);
    }

    private static LocalException noConsole(String url, Response response) {
        return new LocalException(
                "NO_CONSOLE",
                "%s answered with status %s and is not a console. Check --url and warren.console.enabled"
                        .formatted(url, response.status()));
    }
}
