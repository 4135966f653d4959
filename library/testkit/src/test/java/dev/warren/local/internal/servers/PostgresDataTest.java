package dev.warren.local.internal.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresDataTest {

    @TempDir
    Path folder;

    @Test
    void postgresql_14_gets_no_option_or_setting_of_a_later_version() throws IOException {
        program("postgres", "echo 'postgres (PostgreSQL) 14.23'");
        program("initdb", """
                for option; do [ "$option" != -c ] || { echo "initdb: invalid option -- 'c'"; exit 1; }; done
                mkdir "$2" && touch "$2/postgresql.conf"
                """);

        new PostgresData(folder).prepare(new PostgresBinaries(folder), "secret", 5432, "");

        assertThat(folder.resolve("warren.conf")).content().contains("5432").doesNotContain("scram_iterations");
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.createDirectories(folder.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
