package dev.warren.spring.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.jwk.source.ImmutableSecret;
import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.console.BothRoles;
import dev.warren.console.Client;
import dev.warren.console.ConsoleServer;
import dev.warren.console.LocalAccess;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.Retries;
import dev.warren.spring.WarrenCustomizer;
import dev.warren.spring.WarrenListener;
import dev.warren.spring.WarrenTemplate;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.oauth2.jose.jws.MacAlgorithm;
import org.springframework.security.oauth2.jwt.JwsHeader;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

@Tag("slow")
class SpringConsoleIT {

    private static final TestDatabase database = TestDatabase.fresh();
    private static final TestVhost vhost = TestBroker.freshVhost();

    @Event("mill.ground.v1")
    record Ground(String grain) {}

    static class Sacks {
        @WarrenListener(name = "sacks")
        public void fill(Ground ground) {
            throw new IllegalStateException("spoiled grain");
        }
    }

    /** Authenticates users but admits everyone, so that the console's own rules decide. */
    @SpringBootConfiguration
    @EnableAutoConfiguration(
            exclude = {HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class})
    @EnableWebSecurity
    static class Mill {
        @Bean
        Sacks sacks() {
            return new Sacks();
        }

        @Bean
        WarrenCustomizer noRetries() {
            return service -> service.publishes(Ground.class).retries(Ground.class, Retries.NONE);
        }

        @Bean
        SecurityFilterChain security(HttpSecurity http) {
            return http.httpBasic(Customizer.withDefaults())
                    .authorizeHttpRequests(it -> it.anyRequest().permitAll())
                    .build();
        }

        @Bean
        UserDetailsService users() {
            return new InMemoryUserDetailsManager(Stream.of("WARREN_READ", "WARREN_CHANGE", "CUSTOMER")
                    .map(role -> User.withUsername(role)
                            .password("secret")
                            .roles(role)
                            .build())
                    .toList());
        }

        @Bean
        @SuppressWarnings("deprecation") // the default encoder would replace each password with a slow hash
        PasswordEncoder passwords() {
            return org.springframework.security.crypto.password.NoOpPasswordEncoder.getInstance();
        }
    }

    @AfterAll
    static void stop() {
        vhost.close();
    }

    @Test
    void one_property_mounts_the_console_behind_spring_security() throws IOException {
        try (var application = start(
                "--warren.console.enabled=true",
                "--server.servlet.context-path=/mill",
                "--server.forward-headers-strategy=framework")) {
            int port = port(application);
            LocalAccess.assertALocalRequestNeedsALogin(port, "/mill/warren/api");
            LocalAccess.assertALocalRequestNeedsALogin(port, "/mill/actuator/warren");
            assertThat(application.getBeansOfType(ConsoleServer.class)).isEmpty();
            assertThat(Client.of(port).get("/mill/actuator").body()).contains("/actuator/warren");
            assertThat(Client.of(port).as("WARREN_READ").get("/mill/warren").head())
                    .contains("Location: warren/");

            Client remote = Client.of(port).with("Host", "mill.example").with("X-Forwarded-For", "203.0.113.9");
            assertThat(remote.as("CUSTOMER").get("/mill/warren/").body()).contains("ROLE_MISSING");
            assertThat(remote.as("WARREN_READ").get("/mill/warren/").body()).contains("<title>Warren console");
            assertThat(change(remote.as("WARREN_READ"), "/mill/warren/api/handlers/pause?name=sacks")
                            .body())
                    .contains("READ_ONLY");

            Client operator = remote.as("WARREN_CHANGE");
            assertThat(change(operator, "/mill/warren/api/handlers/pause?name=sacks")
                            .status())
                    .isEqualTo(200);
            assertThat(operator.get("/mill/actuator/warren").body()).contains("\"sacks\":\"paused\"");
            assertThat(change(operator, "/mill/actuator/warren/handlers/resume?name=sacks")
                            .status())
                    .isEqualTo(200);
            assertThat(operator.get("/mill/warren/api/activity").body()).contains("PAUSED", "RESUMED", "WARREN_CHANGE");
        }
    }

    static class LoginForm {
        @Bean
        @Order(1)
        SecurityFilterChain login(HttpSecurity http) {
            return http.securityMatcher("/warren/**", "/login")
                    .authorizeHttpRequests(it -> it.anyRequest().authenticated())
                    .formLogin(Customizer.withDefaults())
                    .build();
        }
    }

    @Test
    void in_a_browser_both_roles_sign_in_and_only_the_operator_discards() throws Exception {
        try (var application =
                start("--warren.console.enabled=true", "--spring.main.sources=" + LoginForm.class.getName())) {
            Warren warren = application.getBean(WarrenTemplate.class).warren();

            BothRoles.assertOnlyTheOperatorDiscards(warren, new Ground("rye"), (browser, user) -> {
                var page = browser.newPage();
                page.navigate("http://127.0.0.1:" + port(application) + "/warren/");
                page.fill("[name=username]", user);
                page.fill("[name=password]", "secret");
                page.click("button[type=submit]");
                return page;
            });
        }
    }

    @Test
    void a_disabled_console_has_no_page_no_port_and_no_endpoint() throws IOException {
        try (var application = start("--warren.console.enabled=false", "--warren.console.port=0")) {
            Client operator = Client.of(port(application)).as("WARREN_CHANGE");

            assertThat(operator.get("/warren/").status()).isEqualTo(404);
            assertThat(operator.get("/actuator/warren").status()).isEqualTo(404);
            assertThat(application.getBeansOfType(ConsoleServer.class)).isEmpty();
        }
    }

    @Test
    void an_application_may_exclude_the_console() {
        new WebApplicationContextRunner()
                .withClassLoader(new FilteredClassLoader("dev.warren.console"))
                .withConfiguration(AutoConfigurations.of(ConsoleAutoConfiguration.class))
                .run(context -> assertThat(ConditionEvaluationReport.get(context.getBeanFactory())
                                .getConditionAndOutcomesBySource()
                                .get(ConsoleAutoConfiguration.class.getName()))
                        .anyMatch(it -> it.getOutcome().getMessage().contains("did not find required class")));
    }

    @Test
    void a_port_alone_opens_nothing_and_an_exposed_endpoint_needs_a_login() throws IOException {
        try (var application = start("--warren.console.port=0")) {
            assertThat(application.getBeansOfType(ConsoleServer.class)).isEmpty();
            LocalAccess.assertALocalRequestNeedsALogin(port(application), "/actuator/warren");
        }
    }

    @Test
    void a_local_console_is_served_only_on_its_own_port() throws IOException {
        try (var application = start("--warren.console.enabled=local", "--warren.console.port=0")) {
            int port = application.getBean(ConsoleServer.class).uri().getPort();

            assertThat(Client.of(port).get("/api/session").body()).contains("\"service\":\"mill\"");
            assertThat(Client.of(port(application)).get("/warren/").status()).isEqualTo(404);
        }
    }

    static class Tokens {
        static final SecretKeySpec KEY = new SecretKeySpec(new byte[32], "HmacSHA256");

        @Bean
        JwtDecoder tokens() {
            return NimbusJwtDecoder.withSecretKey(KEY).build();
        }

        static String bearer(String role) {
            var claims = JwtClaimsSet.builder()
                    .subject("ada")
                    .claim("roles", List.of(role))
                    .build();
            var header = JwsHeader.with(MacAlgorithm.HS256).build();
            return "Bearer "
                    + new NimbusJwtEncoder(new ImmutableSecret<>(KEY))
                            .encode(JwtEncoderParameters.from(header, claims))
                            .getTokenValue();
        }
    }

    @Test
    void the_recipe_for_a_resource_server_takes_the_roles_from_the_token() throws IOException {
        String sources = ResourceServerConsole.class.getName() + "," + Tokens.class.getName();
        try (var application = start("--warren.console.enabled=true", "--spring.main.sources=" + sources)) {
            Client client = Client.of(port(application));
            String pause = "/warren/api/handlers/pause?name=sacks";

            assertThat(client.get("/warren/").status()).isEqualTo(401);
            assertThat(client.with("Authorization", Tokens.bearer("CUSTOMER"))
                            .get("/warren/")
                            .body())
                    .contains("ROLE_MISSING");
            Client reader = client.with("Authorization", Tokens.bearer("WARREN_READ"));
            assertThat(reader.get("/warren/").body()).contains("<title>Warren console");
            assertThat(reader.changing().post(pause, "{}").body()).contains("READ_ONLY");
            Client operator = client.with("Authorization", Tokens.bearer("WARREN_CHANGE"));
            assertThat(operator.changing().post(pause, "{}").status()).isEqualTo(200);
            assertThat(operator.get("/warren/api/activity").body()).contains("ada");
        }
    }

    private static Client.Response change(Client client, String path) throws IOException {
        var session = client.get("/mill/warren/api/session");
        return client.changing()
                .with("Cookie", session.head().replaceFirst("(?s).*(JSESSIONID=\\w+).*", "$1"))
                .with(
                        "X-CSRF-TOKEN",
                        session.json().at("/csrfHeaders/X-CSRF-TOKEN").asText())
                .post(path, "{}");
    }

    private static ConfigurableApplicationContext start(String... more) {
        var always = Stream.of(
                "--spring.application.name=mill",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--management.endpoints.web.exposure.include=*",
                "--spring.datasource.url=" + database.jdbcUrl(),
                "--spring.datasource.username=" + database.owner(),
                "--spring.datasource.password=" + database.password(),
                "--spring.rabbitmq.addresses=" + vhost.amqpUri());
        return SpringApplication.run(
                Mill.class, Stream.concat(always, Stream.of(more)).toArray(String[]::new));
    }

    private static int port(ConfigurableApplicationContext application) {
        return application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }
}
