package dev.warren.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.warren.console.internal.Console;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The console in a JDK server without an authenticator. Warren is not running, so an admitted call gets a 503. */
class AccessTest {

    private static final String TOKEN = "WARREN_DEV_CONSOLE_TOKEN";
    private static final String REDRIVE = "/warren/api/dead-letters/redrive";

    private HttpServer server;

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void a_request_from_this_machine_needs_a_login() throws IOException {
        Client client = start(Map.of(TOKEN, ""));

        LocalAccess.assertALocalRequestNeedsALogin(client.port(), "/warren/api");
        assertThat(client.with("Cookie", "warren-console=")
                        .get("/warren/?token=")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void the_token_of_an_unsecured_shop_is_a_login() throws IOException {
        Client client = start(Map.of(TOKEN, "t0ken")).changing();

        assertThat(client.get("/warren/?token=t0ken").head()).contains("302", "warren-console=t0ken; HttpOnly");
        Client signedIn = client.with("Cookie", "theme=dark; warren-console=t0ken");
        assertThat(signedIn.get("/warren/").status()).isEqualTo(200);
        assertThat(signedIn.post(REDRIVE, "{}").body()).contains("NOT_STARTED");
        assertThat(List.of(
                        client.post(REDRIVE, "{}"),
                        client.get("/warren/?token=other"),
                        client.with("Cookie", "warren-console=t0ke").post(REDRIVE, "{}")))
                .allSatisfy(it -> assertThat(it.body())
                        .contains("LOGIN_REQUIRED", "console.token")
                        .doesNotContain("t0ken"));
    }

    @Test
    void a_secured_shop_ignores_the_token() throws IOException {
        Client client = start(Map.of(TOKEN, "t0ken", "MICRONAUT_SECURITY_ENABLED", "true"));

        assertThat(client.with("Cookie", "warren-console=t0ken").get("/warren/").body())
                .contains("LOGIN_REQUIRED");
    }

    private Client start(Map<String, String> environment) throws IOException {
        var console = Console.of(
                () -> {
                    throw new IllegalStateException("Warren is not running");
                },
                null,
                environment);
        server = HttpServer.create(
                new InetSocketAddress("127.0.0.1", 0), 0, "/warren", console.handler((user, role) -> true));
        server.start();
        return Client.of(server.getAddress().getPort());
    }
}
