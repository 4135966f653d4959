package dev.warren.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LocalStandbyIT {
    private static final DatabaseRole OWNER = new DatabaseRole("owner", "secret");

    @Test
    void a_client_of_pgbouncer_finds_every_commit_on_the_promoted_standby(@TempDir Path folder) throws SQLException {
        TestTool.PGBOUNCER.orLeaveOut();
        try (var primary = LocalPostgres.in(folder.resolve("primary"), TestDatabase.programs())
                        .start(Ports.anyFree());
                var standby = LocalStandby.of(primary, folder.resolve("standby"), Ports.anyFree());
                var pooler = LocalPgBouncer.start(primary.port(), List.of(OWNER))) {
            primary.createDatabase("shop", OWNER, new DatabaseRole("application", "secret"));
            try (var client = DriverManager.getConnection(pooler.jdbcUrl("shop"), OWNER.name(), OWNER.password())) {
                update(client, "create table placed as select 42 as id");
                try (var reader = standby.server().connectAsSuperuser("postgres")) {
                    assertThatThrownBy(() -> update(reader, "create table other ()"))
                            .hasMessageContaining("read-only");
                }

                primary.kill();
                pooler.switchTo(standby.promote().port());

                assertThat(update(client, "delete from placed where id = 42")).isOne();
            }
        }
    }

    private static int update(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }
}
