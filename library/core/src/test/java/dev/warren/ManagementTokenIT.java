package dev.warren;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.impl.CredentialsProvider;
import com.rabbitmq.client.impl.DefaultCredentialsRefreshService;
import dev.warren.Workshop.Job;
import dev.warren.local.internal.servers.RabbitInstallation;
import dev.warren.local.internal.servers.RabbitNode;
import dev.warren.local.internal.system.Secrets;
import dev.warren.local.management.ManagementApi;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker whose management API has a path prefix and no statistics, and accepts only OAuth 2 tokens. */
@Tag("slow")
class ManagementTokenIT {
    private static final byte[] KEY = Secrets.newPassword().repeat(2).getBytes(UTF_8);
    private static final Duration HOUR = Duration.ofHours(1);

    private static RabbitNode node;
    private static URI management;
    private static ManagementApi admin;

    private final Workshop workshop = new Workshop();
    private final ConnectionFactory broker = admin.connections("127.0.0.1", node.amqpPort(), workshop.vhost.name());
    private final Tokens tokens = new Tokens();

    ManagementTokenIT() throws Exception {
        admin.createVhost(workshop.vhost.name());
        broker.setCredentialsProvider(tokens);
        // It renews nothing within a test, as when no connection is open.
        broker.setCredentialsRefreshService(new DefaultCredentialsRefreshService(null, left -> HOUR, left -> false));
    }

    @BeforeAll
    static void start(@TempDir Path folder) {
        var installation = RabbitInstallation.find();
        assumeTrue(installation.isPresent(), "RabbitMQ is not installed");
        // The node is ready when its usual API answers, so the API changes only after the start.
        node = RabbitNode.in(folder, "warren").start(installation.get());
        node.control(installation.get(), "eval", """
                {ok, _} = application:ensure_all_started(rabbitmq_auth_backend_oauth2),
                application:set_env(rabbit, auth_backends, [rabbit_auth_backend_internal, rabbit_auth_backend_oauth2]),
                application:set_env(rabbitmq_auth_backend_oauth2, resource_server_id, <<"rabbitmq">>),
                application:set_env(rabbitmq_auth_backend_oauth2, key_config, [{signing_keys, #{<<"key">> =>
                    {map, #{<<"kty">> => <<"oct">>, <<"alg">> => <<"HS256">>, <<"k">> => <<"%s">>}}}}]),
                ok = application:stop(rabbitmq_management),
                application:set_env(rabbitmq_management, path_prefix, "/team/rabbit"),
                application:set_env(rabbitmq_management, disable_basic_auth, true),
                application:set_env(rabbitmq_management, disable_management_stats, true),
                ok = application:start(rabbitmq_management).
                """.formatted(base64(KEY)));
        management = URI.create(node.admin().uri() + "/team/rabbit/");
        admin = new ManagementApi(management, "", token(HOUR, "administrator"));
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.kill();
        }
    }

    @AfterEach
    void close() throws Exception {
        workshop.close();
    }

    @Test
    void a_token_checks_the_policies_and_limits_and_imports_definitions() throws Exception {
        admin.put("user-limits/%s/max-channels".formatted(node.admin().user()), Map.of("value", 1));
        admin.put("vhost-limits/%s/max-queues".formatted(workshop.vhost.name()), Map.of("value", 1_000));
        assertThat(service().check()).isEmpty();

        admin.importDefinitions(service().definitions(workshop.vhost.name()));
        admin.put(
                "operator-policies/%s/tidy".formatted(workshop.vhost.name()),
                Map.of("pattern", "dead$", "apply-to", "queues", "definition", Map.of("expires", 600_000)));

        assertThat(service().check()).singleElement().asString().startsWith("QUEUE_EXPIRY");
    }

    @Test
    void a_running_service_replaces_an_expired_token() throws Exception {
        Warren warren = workshop.start(service().set("messaging.bindings-interval", Duration.ofMillis(200)));
        await().until(() -> "up".equals(warren.health().get("policies")));

        String expired = token(HOUR.negated(), "management");
        tokens.current = expired;
        assertThat(await().until(() -> String.valueOf(warren.health().get("policies")), it -> it.contains("401")))
                .doesNotContain(expired);
        tokens.validity = Duration.ZERO;

        await().until(() -> "up".equals(warren.health().get("policies")));
    }

    @Test
    void a_lost_binding_is_reported_with_a_token_that_was_renewed_after_the_start() throws Exception {
        tokens.current = token(HOUR, "none");
        workshop.start(service().set("messaging.bindings-interval", Duration.ofMillis(200)));
        tokens.refresh();

        try (var connection = broker.newConnection();
                var channel = connection.createChannel()) {
            // A removal between the listing and the binding is not counted, so it is repeated.
            await().until(() -> {
                channel.queueUnbind("workshop.events", "workshop.events", "workshop.job.v1");
                return workshop.meters
                                .get("warren.bindings.repaired")
                                .functionCounter()
                                .count()
                        > 0;
            });
        }
    }

    @Test
    void a_password_is_reported_as_disabled() throws Exception {
        admin.putUser("reader", "hidden", "management");
        var uri = URI.create(management.toString().replace("://", "://reader:hidden@"));

        assertThat(service().set("messaging.management-uri", List.of(uri)).check())
                .isNotEmpty()
                .allMatch(it -> it.contains("management.disable_basic_auth") && !it.contains("hidden"));
    }

    private WarrenBuilder service() {
        return workshop.service()
                .broker(broker)
                .set("messaging.management-uri", List.of(management))
                .on(Job.class, (job, transaction) -> {});
    }

    private static String token(Duration validity, String tag) {
        String claims = """
                {"sub": "workshop", "aud": ["rabbitmq"], "exp": %s, "scope": ["rabbitmq.tag:%s",
                 "rabbitmq.configure:*/*", "rabbitmq.read:*/*/*", "rabbitmq.write:*/*/*"]}
                """.formatted(Instant.now().plus(validity).getEpochSecond(), tag);
        String signed =
                base64("{\"alg\":\"HS256\",\"kid\":\"key\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(KEY, mac.getAlgorithm()));
            return signed + "." + base64(mac.doFinal(signed.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Keeps its token until it is refreshed, as the client's OAuth 2 provider does. */
    private static final class Tokens implements CredentialsProvider {
        volatile String current = token(HOUR, "management");
        volatile Duration validity = HOUR;

        @Override
        public String getUsername() {
            return "";
        }

        @Override
        public String getPassword() {
            return current;
        }

        @Override
        public Duration getTimeBeforeExpiration() {
            return validity;
        }

        @Override
        public void refresh() {
            current = token(HOUR, "management");
            validity = HOUR;
        }
    }
}
