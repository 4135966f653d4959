package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultSaslConfig;
import com.rabbitmq.client.impl.DefaultCredentialsProvider;
import dev.warren.Workshop.Job;
import dev.warren.local.RabbitAdmin;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The passwords with which a service logs in to the management API. */
@Tag("slow")
class ManagementLoginIT {
    private static final String PASSWORD = "hidden ä+:@/%";

    private final Workshop workshop = new Workshop();
    private final RabbitAdmin admin = workshop.vhost.admin();
    private final String vhost = "bü ro+:@/" + UUID.randomUUID();
    private final List<String> users = new ArrayList<>();
    private final ConnectionFactory broker = admin.connections(workshop.vhost.host(), workshop.vhost.port(), vhost);

    ManagementLoginIT() throws Exception {
        admin.createVhost(vhost);
    }

    @AfterEach
    void close() throws Exception {
        workshop.close();
        admin.deleteVhost(vhost);
        users.forEach(admin::deleteUser);
    }

    @Test
    void the_login_in_the_uri_is_used_and_the_limits_are_those_of_the_connection() throws Exception {
        String user = connectAs("", "");
        admin.put("user-limits/%s/max-channels".formatted(RabbitAdmin.encoded(user)), Map.of("value", 2));

        assertThat(service(withLogin(user("", "monitoring"), PASSWORD)).check())
                .filteredOn(it -> it.startsWith("BROKER_LIMIT") || it.contains("policies") || it.contains("limits"))
                .singleElement()
                .asString()
                .contains("BROKER_LIMIT: user " + user);
    }

    @Test
    void a_wrong_password_is_reported_and_not_shown() throws Exception {
        assertThat(service(withLogin(user("", "management"), "hidden")).check())
                .isNotEmpty()
                .allMatch(it -> it.contains("401") && !it.contains("hidden"))
                .anyMatch(it -> it.contains("limits of the broker user") && it.contains("tag monitoring"));
    }

    @Test
    void a_user_name_with_a_colon_needs_another_login() throws Exception {
        connectAs("team:", "management");

        assertThat(service(admin.uri()).check()).isNotEmpty().allMatch(it -> it.contains("without a colon"));
    }

    @Test
    void a_certificate_login_needs_a_login_in_the_uri() throws Exception {
        broker.setSaslConfig(DefaultSaslConfig.EXTERNAL);
        broker.setUsername(user("", "management"));
        broker.setPassword("unused");

        assertThat(service(admin.uri()).check()).anyMatch(it -> it.contains("accepts no certificate"));
        URI withLogin = withLogin(user("", "monitoring"), PASSWORD);
        assertThat(service(withLogin).check()).noneMatch(it -> it.contains("policies") || it.contains("limits"));
        broker.setUsername(ConnectionFactory.DEFAULT_USER);
        assertThat(service(withLogin).check())
                .anyMatch(it -> it.contains("limits of the broker user") && it.contains("client certificate"));
    }

    @Test
    void a_rotated_password_is_used_without_a_restart() throws Exception {
        String user = user("", "management");
        var password = new AtomicReference<>(PASSWORD);
        broker.setCredentialsProvider(new DefaultCredentialsProvider(user, PASSWORD) {
            @Override
            public String getPassword() {
                return password.get();
            }
        });
        Warren warren = workshop.start(service(admin.uri()).set("messaging.bindings-interval", Duration.ofMillis(200)));
        await().until(() -> "up".equals(warren.health().get("policies")));

        admin.putUser(user, "rotated", "management");
        await().until(() -> String.valueOf(warren.health().get("policies")).contains("401"));
        password.set("rotated");

        await().until(() -> "up".equals(warren.health().get("policies")));
    }

    private String connectAs(String prefix, String tags) {
        broker.setUsername(user(prefix, tags));
        broker.setPassword(PASSWORD);
        return broker.getUsername();
    }

    private String user(String prefix, String tags) {
        String name = prefix + "jörg+@/" + UUID.randomUUID();
        users.add(name);
        admin.putUser(name, PASSWORD, tags);
        admin.grant(name, vhost, ".*", ".*", ".*");
        return name;
    }

    private URI withLogin(String user, String password) {
        String login = RabbitAdmin.encoded(user) + ":" + RabbitAdmin.encoded(password);
        return URI.create(admin.uri().toString().replace("://", "://" + login.replace("%2B", "+") + "@"));
    }

    private WarrenBuilder service(URI management) {
        return workshop.service()
                .broker(broker)
                .set("messaging.management-uri", List.of(management))
                .on(Job.class, (job, transaction) -> {});
    }
}
