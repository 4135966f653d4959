package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Two builds of one tag fail on Docker's containerd store. */
class ComposeFileTest {

    @Test
    void each_image_of_the_project_is_built_once_in_every_profile_and_never_pulled() throws IOException {
        Map<String, Map<String, Map<String, Object>>> file =
                new Yaml().load(Files.readString(Path.of("../../compose.yaml")));
        var byImage = file.get("services").values().stream()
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
}
