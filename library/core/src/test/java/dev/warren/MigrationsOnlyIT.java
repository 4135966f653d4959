package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Workshop.Job;
import dev.warren.local.internal.system.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MigrationsOnlyIT {
    @AutoClose
    private final Workshop workshop = Workshop.unmigrated();

    @TempDir
    private Path folder;

    MigrationsOnlyIT() throws SQLException {}

    @Test
    void a_broken_migration_ends_the_process_with_a_failure() throws Exception {
        assertThat(migrate("alter table no_such_table add column note text")).isEqualTo(1);
        assertThat(folder.resolve("log")).content().contains("migrations cannot be applied", "no_such_table");
    }

    @Test
    void a_migration_that_loses_its_connection_is_retried_and_ends_the_process_with_success() throws Exception {
        workshop.execute("create sequence attempts");

        int status = migrate("""
                select pg_terminate_backend(pg_backend_pid()) where nextval('attempts') = 1;
                insert into done (name) values ('migrated');""");

        assertThat(status).as(Files.readString(folder.resolve("log"))).isZero();
        assertThat(workshop.done()).containsExactly("migrated");
    }

    private int migrate(String script) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("db/migration")).resolve("V900__test.sql"), script);
        var pool = workshop.database;
        var command = Jvm.brief(
                "-cp",
                folder + File.pathSeparator + System.getProperty("java.class.path"),
                MigrationsOnlyIT.class.getName(),
                pool.getJdbcUrl(),
                pool.getUsername(),
                pool.getPassword(),
                workshop.vhost.amqpUri().toString());
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        try {
            await().until(() -> !process.isAlive());
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws Exception {
        var database = new HikariDataSource();
        database.setJdbcUrl(arguments[0]);
        database.setUsername(arguments[1]);
        database.setPassword(arguments[2]);
        Warren.service("workshop")
                .database(database)
                .broker(arguments[3])
                .publishes(Job.class)
                .set("messaging.migrations.only", true)
                .set("messaging.migrations.application-scripts", true)
                .start();
    }
}
