package dev.warren.system.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestDatabase;
import dev.warren.local.internal.servers.TestFolders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.messaging.database.Sql;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("slow")
class DataFormatIT {

    private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    /** The last migrations of the library and of order-service that have run, and the format that they show. */
    private record Stage(String library, String orders, String format) {}

    private static final List<Stage> STAGES = List.of(
            new Stage("6", "5", "1"),
            new Stage("7", "8", "2"),
            new Stage("9", "10", "5"),
            new Stage("12", "10", "6"),
            new Stage("15", "11", "8"),
            new Stage("18", "11", "10"),
            new Stage("19", "12", "11"),
            new Stage("19", "16", "12 or 13"),
            new Stage("19", "18", "14"),
            new Stage("22", "18", "15"),
            new Stage("22", "23", "16"),
            // An upgrade that has not finished.
            new Stage("22", "24", "16"),
            new Stage("22", "25", "17"),
            new Stage("latest", "latest", String.valueOf(DataFormat.CURRENT)));

    private Home home;

    @BeforeEach
    void create_a_checkout(@TempDir Path folder) throws IOException {
        home = new Home(folder);
        Files.createSymbolicLink(folder.resolve("deploy"), PROJECT.resolve("deploy"));
    }

    @Test
    void each_release_is_recognized_by_its_migrations() throws SQLException {
        TestDatabase database = TestDatabase.fresh();
        String url = "%s%suser=%s&password=%s"
                .formatted(
                        database.jdbcUrl(),
                        database.jdbcUrl().contains("?") ? "&" : "?",
                        database.owner(),
                        database.password());
        var orders = new PGSimpleDataSource();
        orders.setURL(url);
        Map<String, String> environment = Map.of(Service.ORDER.databaseVariable(), url);
        assertThat(DataFormat.stored(home, environment)).isEmpty();

        for (Stage stage : STAGES) {
            migrate(orders, stage);

            assertThat(DataFormat.stored(home, environment)).as("%s", stage).contains(stage.format());
        }

        Sql.transact(orders, it -> Sql.update(it, """
                insert into service_schema_history
                    (installed_rank, version, description, type, script, installed_by, execution_time, success)
                values (999, '999', '', 'SQL', 'V999__of_a_later_release.sql', '', 0, true)"""));
        assertThat(DataFormat.stored(home, environment)).contains(DataFormat.CURRENT + " or newer");

        Sql.transact(orders, it -> Sql.update(it, """
                update service_schema_history set script = 'V025__of_a_fork.sql' where version = '025'"""));
        assertThat(DataFormat.stored(home, environment)).contains("16 or newer");
    }

    @Test
    void a_stopped_shop_shows_its_older_format_and_stays_stopped() throws IOException {
        assertThat(stored()).isEmpty();
        assertThat(home.local()).doesNotExist();

        PrivateFile.createFolders(home.local());
        Files.createSymbolicLink(home.programs(), Files.createDirectories(TestFolders.postgresPrograms()));
        var database = new DatabasePart(home, Map.of());
        try {
            Undo undo = Undo.armed(() -> {});
            database.ensure(List.of(Service.ORDER), null, undo);
            undo.keepAll();
            migrate(database.asOwner(Service.ORDER), STAGES.getFirst());
            assertThat(stored()).contains("1");
            assertThat(database.isOursRunning()).isTrue();
            database.stop();

            assertThat(stored()).contains("1");
            assertThat(new DatabasePart(home, Map.of()).isOursRunning()).isFalse();
        } finally {
            new DatabasePart(home, Map.of()).stop();
        }
    }

    private Optional<String> stored() {
        return DataFormat.stored(home, Map.of());
    }

    private static void migrate(DataSource orders, Stage stage) {
        migrate(orders, "library/core/src/main/resources/db/messaging", "messaging_schema_history", stage.library());
        migrate(orders, "order-service/src/main/resources/db/migration", "service_schema_history", stage.orders());
    }

    private static void migrate(DataSource orders, String scripts, String history, String target) {
        Flyway.configure()
                .dataSource(orders)
                .locations("filesystem:" + PROJECT.resolve(scripts))
                .table(history)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .configuration(Map.of("flyway.postgresql.transactional.lock", "false"))
                .target(target)
                .load()
                .migrate();
    }
}
