package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Micronaut's parent POM selects a Testcontainers version that Docker Engine 29 rejects. */
class TestcontainersVersionTest {
    private static final Path PROJECT = Path.of("../..");

    @ParameterizedTest
    @ValueSource(strings = {"examples/micronaut", "examples/micronaut-rabbitmq", "examples/loyalty", "examples/stock"})
    void a_micronaut_template_names_the_version_of_the_test_kit(String template) throws IOException {
        String version = Pattern.compile("<testcontainers.version>(.+?)<")
                .matcher(Files.readString(PROJECT.resolve("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        assertThat(PROJECT.resolve(template).resolve("pom.xml"))
                .content()
                .containsIgnoringWhitespaces(
                        "<artifactId>testcontainers</artifactId><version>" + version + "</version>");
    }
}
