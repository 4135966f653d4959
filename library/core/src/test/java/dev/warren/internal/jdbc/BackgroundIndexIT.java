package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.support.Waits;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackgroundIndexIT {

    private static final String BUILDS = """
            select from pg_stat_progress_create_index
            where datname = current_database() and phase like 'waiting for writers%'""";

    private final TestDatabase database = TestDatabase.fresh();

    @Test
    void the_owner_builds_it_without_blocking_writes_and_repeats_an_interrupted_build() throws SQLException {
        try (var application = new HikariDataSource();
                var owner = asOwner();
                var writer = asOwner()) {
            application.setJdbcUrl(database.jdbcUrl());
            application.setUsername(database.user());
            application.setPassword(database.password());
            application.setMaximumPoolSize(2);
            Sql.update(owner, "create table crates (label text)");
            writer.setAutoCommit(false);
            Sql.update(writer, "insert into crates values ('keeps the build waiting')");

            try (var interrupted = start(application)) {
                await().until(() -> isBuilding(owner));
                Sql.update(owner, "insert into crates values ('written during the build')");
                assertThat(interrupted.isReady()).isFalse();
            }
            await().until(() -> !isBuilding(owner));
            writer.commit();

            try (var repeated = start(application)) {
                await().until(repeated::isReady);
            }
        }
    }

    private BackgroundIndex start(HikariDataSource application) {
        var settings = new MigrationsConfiguration(database.owner(), database.password(), false, false, true, null);
        var index = new BackgroundIndex("crates_by_label", "on crates (label)", application, settings);
        Waits.thread("index", () -> BackgroundIndex.buildAll(List.of(index))).start();
        return index;
    }

    private static boolean isBuilding(Connection owner) throws SQLException {
        return !Sql.select(owner, BUILDS, row -> true).isEmpty();
    }

    private Connection asOwner() throws SQLException {
        return DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
    }
}
