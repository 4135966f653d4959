package dev.warren.users.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.local.TestDatabase;
import dev.warren.messaging.database.Sql;
import dev.warren.users.Fixtures;
import dev.warren.users.domain.Credit;
import dev.warren.users.domain.Reservation.Paid;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The upgrade from data format 13, in which paid orders kept their credit. */
@Tag("slow")
class ReleasedReservationsIT {

    private static final Path SCRIPT =
            Path.of("src/main/resources/db/migration/V011__release_existing_reservations.sql");

    /** Enough rows for several batches, each of which has orders of every user. */
    private static final String STORED = """
            insert into reservations
            select md5('order' || n)::uuid, md5('user' || n % 7)::uuid,
                (array['RESERVED', 'RESERVED', 'RESERVED', 'WAIVED', 'RELEASED'])[n % 5 + 1], 'EUR', n, null, 1, now()
            from generate_series(1, 5000) as n;
            insert into accounts
            select user_id, 'Ada', 'ada@example.org', 'EUR', 0, sum(amount_minor), 2
            from reservations where status = 'RESERVED' group by user_id""";

    private final TestDatabase database = TestDatabase.fresh();

    @Test
    void every_reservation_is_released_once_and_a_limit_of_zero_stays() throws Exception {
        migrateTo("9");
        try (var connection = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
                var statement = connection.createStatement()) {
            statement.execute(STORED);

            migrateTo("latest");
            assertReleased(connection);

            // An interrupted script runs again from its beginning.
            statement.execute(Files.readString(SCRIPT));
            assertReleased(connection);
        }
    }

    private static void assertReleased(Connection connection) throws SQLException {
        assertThat(UserRows.TABLE.select(connection, "true"))
                .hasSize(7)
                .allSatisfy(user -> assertThat(user.credit()).isEqualTo(Credit.upTo(Fixtures.NOTHING)));
        assertThat(ReservationRows.TABLE.select(connection, "true"))
                .filteredOn(Paid.class::isInstance)
                .hasSize(3000);
        List<String> statuses = Sql.select(
                connection,
                "select status || ' ' || count(*) as line from reservations group by status",
                row -> row.text("line"));
        assertThat(statuses)
                .as("statuses, which the previous release must be able to read")
                .containsExactlyInAnyOrder("WAIVED 4000", "RELEASED 1000");
    }

    private void migrateTo(String version) {
        Flyway.configure()
                .configuration(Map.of("flyway.postgresql.transactional.lock", "false"))
                .dataSource(database.jdbcUrl(), database.owner(), database.password())
                .locations("classpath:db/migration")
                .target(version)
                .load()
                .migrate();
    }
}
