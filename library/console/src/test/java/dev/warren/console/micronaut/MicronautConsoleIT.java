package dev.warren.console.micronaut;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.console.BothRoles;
import dev.warren.console.Client;
import dev.warren.console.ConsoleServer;
import dev.warren.console.LocalAccess;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Retries;
import dev.warren.micronaut.WarrenCustomizer;
import dev.warren.micronaut.WarrenListener;
import dev.warren.micronaut.WarrenTemplate;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class MicronautConsoleIT {

    private static final TestDatabase database = TestDatabase.fresh();
    private static final TestVhost vhost = TestBroker.freshVhost();
    private static final String PAUSE = "{\"name\": \"churn\"}";

    @Event("dairy.milked.v1")
    record Milked(String cow) {}

    @Singleton
    static class Churn implements WarrenCustomizer {
        @Override
        public void customize(WarrenBuilder service) {
            service.publishes(Milked.class).retries(Milked.class, Retries.NONE);
        }

        @WarrenListener(name = "churn")
        void churn(Milked milked) {
            throw new IllegalStateException("spoiled milk");
        }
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
    void without_security_only_the_consoles_own_port_answers() throws IOException {
        try (var application = start(Map.of(
                "warren.console.enabled", true,
                "warren.console.port", 0,
                "micronaut.security.enabled", false,
                "warren.console.spans", true))) {
            LocalAccess.assertALocalRequestNeedsALogin(client(application).port(), "/warren/api");
            assertThat(ownPort(application)
                            .get("/api/spans?trace=" + "a".repeat(32))
                            .body())
                    .isEqualTo("[]");
        }
    }

    @Test
    void in_a_browser_both_roles_sign_in_and_only_the_operator_discards() throws Exception {
        try (var application = start(Map.of(
                "warren.console.enabled", true,
                "micronaut.security.redirect.enabled", false,
                "micronaut.server.context-path", "/dairy"))) {
            Warren warren = application.getBean(WarrenTemplate.class).warren();

            BothRoles.assertOnlyTheOperatorDiscards(warren, new Milked("Bella"), (browser, user) -> {
                var page = browser.newPage(new Browser.NewPageOptions().setHttpCredentials(user, "secret"));
                page.navigate("http://127.0.0.1:" + client(application).port() + "/dairy/warren");
                return page;
            });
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
                            .post("/ops/api/handlers/pause?name=churn", "")
                            .status())
                    .isEqualTo(200);
            assertThat(remote.as("WARREN_READ").get("/ops/api/overview").body()).contains("\"churn\":\"paused\"");
        }
    }

    @Test
    void a_local_console_is_served_only_on_its_own_port() throws IOException {
        try (var application = start(Map.of(
                "warren.console.enabled", "local", "warren.console.port", 0, "micronaut.security.enabled", false))) {
            assertThat(ownPort(application).get("/api/session").body()).contains("\"service\":\"dairy\"");
            assertThat(client(application).get("/warren/").status()).isEqualTo(404);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void the_console_is_off_while_it_or_warren_is_disabled(boolean console, boolean warren) throws IOException {
        try (var application = start(Map.of(
                "warren.console.enabled",
                console,
                "warren.enabled",
                warren,
                "warren.console.port",
                0,
                "micronaut.security.enabled",
                false))) {
            assertThat(client(application).get("/warren/").status()).isEqualTo(404);
            assertThat(application.containsBean(ConsoleServer.class)).isFalse();
        }
    }

    private static Client ownPort(ApplicationContext application) {
        return Client.of(application.getBean(ConsoleServer.class).uri().getPort());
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
