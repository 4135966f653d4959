package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** japicmp compares a module only if it has the jar of a release, so a missing jar would go unnoticed. */
class PublishedModulesTest {
    private static final Path PROJECT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");

    @Test
    void each_published_module_with_code_has_a_released_jar() throws IOException {
        String pom = Files.readString(PROJECT.resolve("pom.xml"));
        String outsideOfProfiles = pom.substring(0, pom.indexOf("<profiles>"));

        assertThat(MODULE.matcher(outsideOfProfiles).results().map(module -> PROJECT.resolve(module.group(1))))
                .filteredOn(module -> Files.isDirectory(module.resolve("src/main")))
                .isNotEmpty()
                .allSatisfy(module ->
                        assertThat(module.resolve("src/released/api.jar")).isRegularFile());
    }
}
