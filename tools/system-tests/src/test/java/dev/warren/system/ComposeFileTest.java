package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import dev.warren.edge.configuration.Misspellings;
import dev.warren.system.production.DotEnvCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

class ComposeFileTest {

    /** Two builds of one tag fail on Docker's containerd store. */
    @Test
    void each_image_of_the_project_is_built_once_in_every_profile_and_never_pulled() throws IOException {
        var byImage = services().values().stream()
                .filter(it -> it.get("image").toString().startsWith("warren-"))
                .collect(Collectors.groupingBy(it -> it.get("image")));

        assertThat(byImage).isNotEmpty().allSatisfy((image, services) -> {
            assertThat(services)
                    .filteredOn(it -> it.containsKey("build"))
                    .singleElement()
                    .matches(it -> !it.containsKey("profiles"));
            assertThat(services).allMatch(it -> it.containsKey("build") || "never".equals(it.get("pull_policy")));
        });
    }

    @Test
    void each_mount_of_the_checkout_has_the_shared_selinux_label() throws IOException {
        var mounts = services().values().stream()
                .flatMap(it -> ((List<?>) it.getOrDefault("volumes", List.of())).stream())
                .map(Object::toString)
                .filter(it -> it.startsWith("./"));

        assertThat(mounts).isNotEmpty().allMatch(it -> it.endsWith(":ro,z"));
    }

    @Test
    void the_mail_server_does_not_wait_for_a_name_server() throws IOException {
        assertThat(services().get("mailpit"))
                .extractingByKey("environment", MAP)
                .containsEntry("MP_SMTP_DISABLE_RDNS", "true");
    }

    @Test
    void the_test_mailbox_needs_no_tls_and_no_variable_is_taken_for_a_misspelling() throws IOException {
        var variables = new HashMap<String, String>();
        ((Map<?, ?>) services().get("notification-service").get("environment"))
                .forEach((name, value) -> variables.put(name.toString(), value.toString()));

        assertThat(variables).containsEntry("NOTIFICATIONS_SMTP_TLS", "none");
        assertThat(Misspellings.in(variables)).isEmpty();
    }

    @Test
    void the_broker_may_open_many_files() throws IOException {
        assertThat(services().get("rabbitmq")).extractingByKey("ulimits", MAP).containsEntry("nofile", 65_536);
    }

    @Test
    void the_settings_are_checked_before_the_setup_that_every_service_awaits() throws IOException {
        assertThat(services().get("setup")).extractingByKey("depends_on", MAP).containsKey("settings");
        assertThat(services().get("settings").get("entrypoint").toString()).contains(DotEnvCheck.class.getName());
    }

    private static Map<String, Map<String, Object>> services() throws IOException {
        Map<String, Map<String, Map<String, Object>>> file =
                new Yaml().load(Files.readString(Path.of("../../compose.yaml")));
        return file.get("services");
    }
}
