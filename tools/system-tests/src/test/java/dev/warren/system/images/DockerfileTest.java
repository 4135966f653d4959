package dev.warren.system.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that {@link ImagesIT} can fail. */
class DockerfileTest {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RUN touch a.jar && find missing | COPY --from=build /src/a.jar a.jar | RUN touch a.jar && find missing
            RUN touch a.jar                 | COPY --from=build /src/b.jar b.jar | /src/b.jar
            RUN touch a.jar                 | COPY deploy/missing missing        | the build context has deploy/missing
            RUN touch a.jar                 | COPY tools/lab/target/classes a  | has tools/lab/target/classes
            RUN touch a.jar                 | ADD pom.xml pom.xml                | ADD pom.xml
            RUN touch a.jar                 | COPY pom.xml mvnw /app             | ends with a slash
            RUN touch a.jar                 | COPY --from=build /${SERVICE} a    | ARG SERVICE
            """)
    void a_failing_step_or_a_missing_file_fails_the_build(String step, String copy, String cause, @TempDir Path folder)
            throws IOException {
        String text = "FROM jdk AS build\nWORKDIR /src\n%s\nFROM jre AS service\n%s\nUSER 10001:10001\n"
                .formatted(step, copy);
        var dockerfile = new Dockerfile(text, BuildContext.of(PROJECT), folder);

        assertThatThrownBy(() -> {
                    dockerfile.build("build", "");
                    dockerfile.build("service", "");
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(cause);
    }

    /** The last stage is the one that a build without a target makes. */
    @Test
    void the_stages_and_their_base_images_are_the_documented_ones() throws IOException {
        assertThat(Files.readAllLines(PROJECT.resolve("deploy/docker/Dockerfile")))
                .filteredOn(line -> line.startsWith("FROM ") || line.startsWith("ARG TEMURIN"))
                .containsExactly(
                        "ARG TEMURIN=25",
                        "FROM eclipse-temurin:${TEMURIN}-jdk AS build",
                        "FROM eclipse-temurin:${TEMURIN}-jre AS system",
                        "FROM eclipse-temurin:${TEMURIN}-jre AS trial",
                        "FROM eclipse-temurin:${TEMURIN}-jre AS service");
    }

    /** {@link ImagesIT} compiles nothing, so it would not miss a source file. */
    @Test
    void the_build_context_has_every_source_file() throws IOException {
        var context = BuildContext.of(PROJECT);

        assertThat(Sources.ofProduct())
                .isNotEmpty()
                .noneMatch(file ->
                        context.ignores(PROJECT.relativize(file.toAbsolutePath().normalize())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"production", "backups"})
    void a_folder_of_secrets_stays_out_of_the_images_and_out_of_git(String folder) throws IOException {
        assertThat(BuildContext.of(PROJECT).ignores(Path.of(folder, "file"))).isTrue();
        assertThat(Files.readAllLines(PROJECT.resolve(".gitignore"))).contains("/" + folder + "/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {".env", "examples/node/.env", "warren.tar.gz", "copy/secrets.tar.gz", "copy/settings.tar.gz"})
    void a_file_of_secrets_stays_out_of_the_images_and_out_of_git(String file) throws IOException {
        assertThat(BuildContext.of(PROJECT).ignores(Path.of(file))).isTrue();
        assertThat(Files.readAllLines(PROJECT.resolve(".gitignore")))
                .contains(Path.of(file).getFileName().toString());
    }
}
