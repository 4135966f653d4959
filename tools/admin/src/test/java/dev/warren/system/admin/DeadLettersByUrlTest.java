package dev.warren.system.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The fake answers like the console's API, behind an application that requires a CSRF token. */
class DeadLettersByUrlTest {

    private static final String ID = "0198c0de-0000-7000-8000-000000000001";

    private static final String LETTER = """
            {"id": "%s", "lastFailedAt": "2030-01-01T00:00:00Z", "type": "loaf.ordered.v1", "status": "DISCARDED",
             "attempts": 2, "reason": "no flour"}""".formatted(ID);

    private static final Map<String, String> ANSWERS = Map.of(
            "GET session",
            "{\"service\": \"bakery\", \"csrfHeaders\": {\"X-CSRF-TOKEN\": \"t1\"}}",
            "GET dead-letters",
            "{\"items\": [%s], \"nextCursor\": null}".formatted(LETTER),
            "GET dead-letters/" + ID,
            LETTER,
            "POST dead-letters/%s/discard".formatted(ID),
            LETTER);

    private final List<String> changes = new CopyOnWriteArrayList<>();
    private final List<String> queries = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/ops/warren/api/", this::answer);
        server.createContext("/private", exchange -> send(exchange, 401, "Sign in"));
        server.createContext("/actuator/warren/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void lists_the_dead_letters_of_the_url_that_a_browser_shows() {
        assertThat(run("list", "--url", url("/ops/warren/#/dead-letters")))
                .contains("bakery: 1", ID, "after 2 attempts: no flour");
    }

    @Test
    void a_change_carries_the_headers_and_the_cookie_against_cross_site_requests() {
        assertThat(run("discard", ID, "--reason", "stale", "--url", url("/ops/warren")))
                .contains("DISCARDED");

        assertThat(changes).containsExactly("1 t1 session=s1 {\"reason\":\"stale\"}");
    }

    @Test
    void the_actuator_endpoint_gets_its_parameters_in_the_query() {
        assertThat(run("discard", ID, "--reason", "stale", "--url", url("/actuator/warren")))
                .contains("DISCARDED");

        assertThat(queries).containsExactly("reason=stale");
    }

    @Test
    void an_unknown_id_is_answered_with_the_command_that_lists_this_service() {
        assertThat(run("show", ID.replace('1', '2'), "--url", url("/ops/warren")))
                .contains("dead-letters list --url " + url("/ops/warren"));
    }

    @Test
    void a_wrong_url_or_missing_credentials_are_explained() {
        assertThat(run("list", "--url", url("/elsewhere"))).contains("NO_CONSOLE", "404");
        assertThat(run("list", "--url", url("/actuator/warren/other"))).contains("NO_CONSOLE", "404");
        assertThat(run("list", "--url", url("/private"))).contains("WARREN_CONSOLE_AUTHORIZATION");
        assertThat(run("list", "--url", "localhost:8080")).contains("BAD_OPTION");
        assertThat(run("list", "--url", "http://127.0.0.1:80800")).contains("BAD_OPTION");
        assertThat(run("list", "--url", url("/ops/warren"), "--service", "bakery"))
                .contains("leave out --service");
    }

    private void answer(HttpExchange exchange) throws IOException {
        var headers = exchange.getRequestHeaders();
        if (exchange.getRequestMethod().equals("POST")) {
            queries.add(exchange.getRequestURI().getQuery());
            changes.add(String.join(
                    " ",
                    headers.getFirst("X-Warren-Console"),
                    headers.getFirst("X-CSRF-TOKEN"),
                    headers.getFirst("Cookie"),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
        }
        exchange.getResponseHeaders().set("Set-Cookie", "session=s1; Path=/");
        String path = exchange.getRequestURI().getPath().replaceFirst("/ops/warren/api/|/actuator/warren/", "");
        String answer = ANSWERS.get(exchange.getRequestMethod() + " " + path);
        if (answer == null) {
            send(exchange, 404, "{\"code\": \"NOT_FOUND\", \"detail\": \"There is none\"}");
        } else {
            send(exchange, 200, answer);
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private static String run(String... arguments) {
        var out = new StringWriter();
        new CommandLine(new DeadLettersCommand())
                .setOut(new PrintWriter(out))
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    out.append(failure.getMessage());
                    return 1;
                })
                .execute(arguments);
        return out.toString();
    }
}
