package dev.warren.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.warren.local.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MigrationSummaryIT {

    @Test
    void an_edited_migration_is_named(@TempDir Path folder) throws IOException {
        TestDatabase database = TestDatabase.fresh();
        var flyway = Flyway.configure()
                .dataSource(database.jdbcUrl(), database.owner(), database.password())
                .locations("filesystem:" + folder);
        Path script = Files.writeString(folder.resolve("V001__create_points.sql"), "create table points (n bigint);");
        flyway.load().migrate();
        Files.writeString(script, "create table points (n integer);");

        assertThat(SchemaSetup.summary(catchThrowable(() -> flyway.load().migrate())))
                .contains("checksum mismatch", "001")
                .hasLineCount(1);
    }
}
