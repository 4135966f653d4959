package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.internal.system.Command;
import dev.warren.system.launcher.DataFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionTest {

    @Test
    void the_version_is_the_data_format_and_needs_no_data() {
        var output = new StringWriter();

        int exitCode = Launcher.commandLine("--version")
                .setOut(new PrintWriter(output))
                .execute("--version");

        assertThat(exitCode).isZero();
        assertThat(output.toString().lines())
                .containsExactly("Code:        format " + DataFormat.CURRENT, "Stored data: none in .warren");
    }

    @Test
    void the_commands_of_an_earlier_checkout_are_built_again_first(@TempDir Path folder) throws IOException {
        Files.copy(Path.of("../../warren"), folder.resolve("warren"));
        Files.createDirectories(folder.resolve("tools/launcher/target/lib"));
        Files.setLastModifiedTime(
                Files.createFile(folder.resolve("tools/launcher/target/launcher.jar")), FileTime.fromMillis(0));
        Files.createFile(folder.resolve("pom.xml"));
        Path programs = Files.createDirectories(folder.resolve("jdk/bin"));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        for (String name : List.of("java", "javac", "mvn")) {
            Path program = Files.writeString(programs.resolve(name), "#!/bin/sh\necho Maven 3.10.0 \"$@\"\n");
            assertThat(program.toFile().setExecutable(true)).isTrue();
        }

        var outcome = new Command(
                        List.of("sh", folder.resolve("warren").toString(), "--version"),
                        Map.of("JAVA_HOME", folder + "/jdk", "PATH", programs + ":" + System.getenv("PATH")))
                .run();

        assertThat(String.join("\n", outcome.lines()))
                .containsSubsequence("-pl tools/launcher", "launcher.jar --version");
    }

    @Test
    void the_changelog_has_a_section_for_this_format() {
        assertThat(Path.of("../../CHANGELOG.md")).content().contains("\n## Format " + DataFormat.CURRENT + "\n");
    }
}
