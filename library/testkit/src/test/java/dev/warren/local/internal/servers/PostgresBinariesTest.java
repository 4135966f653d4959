package dev.warren.local.internal.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PostgresBinariesTest {

    @Test
    void a_deleted_file_is_unpacked_again_and_the_others_stay(@TempDir Path parent) throws IOException {
        Path programs = PostgresBinaries.unpackedIn(parent).folder().resolve("bin");
        Object server = Files.getAttribute(programs.resolve("postgres"), "fileKey");
        Files.delete(programs.resolve("initdb"));

        PostgresBinaries.unpackedIn(parent);

        assertThat(programs.resolve("initdb")).isExecutable();
        assertThat(Files.getAttribute(programs.resolve("postgres"), "fileKey")).isEqualTo(server);
        assertThat(parent.toFile().list()).hasSize(1);
    }
}
