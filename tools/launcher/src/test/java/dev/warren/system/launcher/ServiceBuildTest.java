package dev.warren.system.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceBuildTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private Home home;
    private Map<String, String> environment;

    @BeforeEach
    void createProject() throws IOException {
        home = new Home(folder.resolve("project"));
        environment = Map.of("MAVEN_OPTS", "-Dmaven.repo.local=" + folder.resolve("repository"));
        write("project/pom.xml", "<version>1.2-SNAPSHOT</version>");
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        return Files.writeString(folder.resolve(file), text);
    }

    private void build(String description) throws IOException {
        write("points/service.yml", description);
        new ServiceBuild(home, new Steps(new PrintStream(output, true, UTF_8), false), environment)
                .run(folder.resolve("points"));
    }

    @Test
    void the_command_runs_in_the_folder_with_this_jdk_and_a_running_process_keeps_its_jar() throws IOException {
        Path jar = write("points/target/points.jar", "old");

        try (var running = Files.newInputStream(jar)) {
            build("build: printf %s \"$JAVA_HOME\" > target/points.jar");

            assertThat(running).hasContent("old");
        }
        assertThat(jar).hasContent(System.getProperty("java.home"));
    }

    @Test
    void a_service_without_the_key_is_not_built() throws IOException {
        write("points/pom.xml", "dev.warren 1.2-SNAPSHOT");

        build("run: java -jar points.jar");

        assertThat(output.toString(UTF_8)).isEmpty();
    }

    @Test
    void a_failure_shows_the_output() {
        assertThatThrownBy(() -> build("build: echo cannot find $((6 * 7)) symbols; exit 1"))
                .hasMessageContainingAll("BUILD_FAILED", "cannot find 42 symbols");
    }

    @Test
    void an_installed_library_is_never_replaced_but_reported_if_it_is_older() throws IOException {
        write("points/pom.xml", "dev.warren 1.2-SNAPSHOT");
        write("project/library/core/src/main/java/Warren.java", "");
        write("repository/dev/warren/warren-messaging/1.1/warren-messaging-1.1.jar", "");
        assertThat(new InstalledLibrary(home, environment).exists()).isFalse();
        Path jar = write("repository/dev/warren/warren-messaging/1.2-SNAPSHOT/warren-messaging-1.2-SNAPSHOT.jar", "");

        build("build: exit 0");
        assertThat(output.toString(UTF_8)).doesNotContain("library");

        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        build("build: exit 0");
        assertThat(output.toString(UTF_8)).contains("is older than this checkout", "./mvnw install -Dlibrary");
    }
}
