package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks what japicmp and the Javadoc rely on in each published module that has code. */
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

    /** japicmp compares a module only if it has the jar of a release, so a missing jar would go unnoticed. */
    @ParameterizedTest
    @MethodSource("modules")
    void it_has_a_released_jar(Path module) {
        assertThat(module.resolve("src/released/api.jar")).isRegularFile();
    }

    @ParameterizedTest
    @MethodSource("modules")
    void only_released_types_are_internal_with_a_promise(Path module) throws IOException {
        try (var released = new ZipFile(module.resolve("src/released/api.jar").toFile())) {
            assertThat(sources(module, "(?m)^@API\\(status = INTERNAL"))
                    .filteredOn(file ->
                            released.getEntry(file.toString().replaceFirst(".*/(dev/warren/.*)\\.java", "$1.class"))
                                    == null)
                    .as("new internal types need @ApiStatus.Internal")
                    .isEmpty();
        }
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
