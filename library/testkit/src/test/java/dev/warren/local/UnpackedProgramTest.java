package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestTool.UnpackedProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnpackedProgramTest {

    @TempDir
    private Path folder;

    @Test
    void only_the_program_stays_of_its_package() {
        var greeter = new UnpackedProgram("usr/bin/greet", """
                mkdir -p usr/bin usr/share
                echo 'echo hello' > usr/bin/greet
                """);

        assertThat(greeter.into(folder)).isEmpty();

        assertThat(folder).isDirectoryContaining(file -> Files.isExecutable(file) && file.endsWith("greet"));
        assertThat(folder.toFile().list()).hasSize(1);
        assertThat(Command.of("sh", folder.resolve("greet").toString()).run().lines())
                .containsExactly("hello");
    }

    @Test
    void what_stands_in_the_way_is_told_and_nothing_stays() {
        var absent = new UnpackedProgram("usr/bin/greet", "echo no such package\nfalse\ntouch usr\n");

        assertThat(absent.into(folder))
                .hasValueSatisfying(why -> assertThat(why).contains("greet", "no such package"));
        assertThat(folder).isEmptyDirectory();
    }
}
