package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks what the Javadoc relies on in each published module that has code. */
class PublishedModulesTest {
    private static final Path PROJECT = Path.of("../..");
    private static final Pattern MODULE = Pattern.compile("<module>(.+?)</module>");
    private static final String STABLE = "(?m)^@API\\(status = STABLE";

    static List<Path> modules() throws IOException {
        String pom = Files.readString(PROJECT.resolve("pom.xml"));
        String outsideOfProfiles = pom.substring(0, pom.indexOf("<profiles>"));
        return MODULE.matcher(outsideOfProfiles)
                .results()
                .map(module -> PROJECT.resolve(module.group(1)))
                .filter(module -> Files.isDirectory(module.resolve("src/main")))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("modules")
    void a_stable_type_states_its_first_version_and_hides_its_internal_members(Path module) throws IOException {
        assertThat(sources(module, STABLE)).allSatisfy(file -> {
            String source = Files.readString(file);
            assertThat(count("@since \\d", source)).as("@since in %s", file).isPositive();
            assertThat(count("@hidden", source))
                    .as("@hidden in %s", file)
                    .isEqualTo(count("(?m)^ +(@API\\(status = [\\w.]*INTERNAL|@ApiStatus\\.Internal)", source));
        });
    }

    private static List<Path> sources(Path module, String regex) throws IOException {
        var matching = new ArrayList<Path>();
        try (var files = Files.walk(module.resolve("src/main"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
                if (count(regex, Files.readString(file)) > 0) {
                    matching.add(file);
                }
            }
        }
        return matching;
    }

    private static long count(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().count();
    }
}
