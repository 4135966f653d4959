package dev.warren.console.micronaut;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Event;
import dev.warren.console.Client;
import dev.warren.console.LocalAccess;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.micronaut.WarrenListener;
import io.micronaut.context.ApplicationContext;
import io.micronaut.http.HttpRequest;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.security.authentication.AuthenticationRequest;
import io.micronaut.security.authentication.AuthenticationResponse;
import io.micronaut.security.authentication.provider.HttpRequestAuthenticationProvider;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MicronautConsoleIT {

    private static final TestDatabase database = TestDatabase.fresh();
    private static final TestVhost vhost = TestBroker.freshVhost();
    private static final String PAUSE = "{\"name\": \"churn\"}";

    @Event("dairy.milked.v1")
    record Milked(String cow) {}

    @Singleton
    static class Churn {
        @WarrenListener(name = "churn")
        void churn(Milked milked) {}
    }

    /** Gives each user the role that has the user's name. */
    @Singleton
    static class Users<B> implements HttpRequestAuthenticationProvider<B> {
        @Override
        public AuthenticationResponse authenticate(HttpRequest<B> request, AuthenticationRequest<String, String> user) {
            return AuthenticationResponse.success(user.getIdentity(), List.of(user.getIdentity()));
        }
    }

    @AfterAll
    static void stop() {
        vhost.close();
    }

    @Test
    void without_security_the_console_answers_local_requests() throws IOException {
        try (var application = start(Map.of(
                "warren.console.enabled", true,
                "micronaut.security.enabled", false,
                "warren.console.spans", true,
                "micronaut.server.context-path", "/dairy"))) {
            Client client = client(application);
            assertThat(client.get("/dairy/warren/api/spans?trace=" + "a".repeat(32))
                            .body())
                    .isEqualTo("[]");

            LocalAccess.assertOnlyDirectLocalRequestsAreAnswered(client.port(), "/dairy/warren/api/overview");
            assertThat(client.get("/dairy/warren").head()).contains("warren/");
            assertThat(client.get("/dairy/warren/").body()).contains("<title>Warren console");
            assertThat(client.get("/dairy/warren/api.js").head()).contains("text/javascript");
            assertThat(client.post("/dairy/warren/api/handlers/pause", PAUSE).body())
                    .contains("CROSS_SITE");
            assertThat(client.changing()
                            .post("/dairy/warren/api/handlers/pause?name=churn", "")
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void with_security_reading_and_changing_need_their_roles() throws IOException {
        try (var application = start(Map.of(
                "warren.console.enabled", true,
                "warren.console.path", "/ops",
                "warren.console.change-role", "FARMER"))) {
            Client remote = client(application).with("Host", "dairy.example").changing();

            assertThat(client(application).get("/ops/api/overview").status()).isEqualTo(401);
            assertThat(remote.as("CUSTOMER").get("/ops/").body()).contains("ROLE_MISSING");
            assertThat(remote.as("WARREN_READ")
                            .post("/ops/api/handlers/pause", PAUSE)
                            .body())
                    .contains("READ_ONLY");
            assertThat(remote.as("FARMER")
                            .post("/ops/api/handlers/pause", PAUSE)
                            .status())
                    .isEqualTo(200);
            assertThat(remote.as("WARREN_READ").get("/ops/api/overview").body()).contains("\"churn\":\"paused\"");
        }
    }

    @Test
    void the_console_is_off_by_default() throws IOException {
        try (var application = start(Map.of("micronaut.security.enabled", false))) {
            assertThat(client(application).get("/warren/").status()).isEqualTo(404);
        }
    }

    @Test
    void the_console_is_off_while_warren_is_disabled() throws IOException {
        try (var application = start(
                Map.of("warren.console.enabled", true, "warren.enabled", false, "micronaut.security.enabled", false))) {
            assertThat(client(application).get("/warren/").status()).isEqualTo(404);
        }
    }

    private static ApplicationContext start(Map<String, Object> more) {
        var properties = new HashMap<>(more);
        properties.putAll(Map.of(
                "micronaut.application.name", "dairy",
                "micronaut.server.host", "127.0.0.1",
                "micronaut.server.port", -1,
                "datasources.default.url", database.jdbcUrl(),
                "datasources.default.username", database.owner(),
                "datasources.default.password", database.password(),
                "rabbitmq.uri", vhost.amqpUri().toString()));
        return ApplicationContext.run(EmbeddedServer.class, properties).getApplicationContext();
    }

    private static Client client(ApplicationContext application) {
        return Client.of(application.getBean(EmbeddedServer.class).getPort());
    }
}
