package dev.warren.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.fixtures.LocalPgBouncer;
import dev.warren.fixtures.LocalStandby;
import dev.warren.fixtures.TestTool;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.Availability;
import dev.warren.internal.jdbc.MessagingConfiguration.MigrationsConfiguration;
import dev.warren.internal.jdbc.Migrations;
import dev.warren.local.internal.servers.LocalPostgres;
import dev.warren.local.internal.servers.TestFolders;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.internal.system.Ports;
import dev.warren.messaging.database.Transactions;
import dev.warren.tally.TallyService.Setup;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Uses a real streaming standby. The last test promotes it. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailOverIT {

    private static final DatabaseRole OWNER = new DatabaseRole("owner", "secret");
    private static final int POOL_SIZE = 12;

    private static LocalPostgres primary;
    private static LocalStandby standby;

    @BeforeAll
    static void start(@TempDir Path folder) throws SQLException {
        primary = LocalPostgres.in(folder.resolve("primary"), TestFolders.postgresPrograms())
                .start(Ports.anyFree());
        primary.createDatabase("tally", OWNER, new DatabaseRole("application", "secret"));
        new Migrations(connectionsTo(primary), MigrationsConfiguration.BY_APPLICATION).run();
        standby = LocalStandby.of(primary, folder.resolve("standby"), Ports.anyFree());
    }

    @AfterAll
    static void stop() {
        primary.close();
        standby.close();
    }

    @Order(1)
    @ParameterizedTest(name = "managed by the application: {0}")
    @ValueSource(booleans = {false, true})
    void one_check_gets_past_a_pool_full_of_read_only_connections(boolean managed) throws SQLException {
        var address = connectionsTo(standby.server());
        try (var pool = new HikariDataSource()) {
            pool.setDataSource(address);
            pool.setMaximumPoolSize(POOL_SIZE);
            var transactions = managed ? managedByTheApplication(pool) : Transactions.of(pool);
            assertThatThrownBy(() -> Availability.require(transactions)).matches(Failures::isReadOnly);
            await().until(() -> pool.getHikariPoolMXBean().getIdleConnections() == POOL_SIZE);

            address.setPortNumbers(new int[] {primary.port()});

            Availability.require(transactions);
        }
    }

    @Order(2)
    @Test
    void a_decider_behind_pgbouncer_continues_on_the_promoted_standby() throws InterruptedException {
        TestTool.PGBOUNCER.orLeaveOut();
        var tally = TallyWorld.aTally();
        try (var world = new TallyWorld();
                var pooler = LocalPgBouncer.start(primary.port(), List.of(OWNER));
                var service = new TallyService(
                                world.surroundings.with(pooler.jdbcUrl("tally") + "&user=owner&password=secret"),
                                Setup.usual())
                        .start()
                        .awaitWorking()) {
            world.ask(tally, 1);
            await().until(() -> world.totals(tally).contains(1L));

            primary.kill();
            pooler.switchTo(standby.server().port());
            world.askTimes(20, tally);
            await().untilAsserted(
                            () -> assertThat(service.path.databaseProblem()).startsWith("the database is read-only"));
            standby.promote();

            await().until(() -> world.totals(tally).contains(21L) && service.works());
            assertThat(service.metered("warren.messages.retried")).isZero();
        }
    }

    /** Like many managers, it reports a failed rollback instead of the failure that caused the rollback. */
    private static Transactions managedByTheApplication(DataSource pool) {
        return work -> {
            try (var connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                try {
                    work.in(connection);
                    connection.commit();
                } catch (SQLException e) {
                    connection.rollback();
                    throw e;
                }
            }
        };
    }

    private static PGSimpleDataSource connectionsTo(LocalPostgres server) {
        var source = new PGSimpleDataSource();
        source.setUrl(server.jdbcUrl("tally"));
        source.setUser(OWNER.name());
        source.setPassword(OWNER.password());
        return source;
    }
}
