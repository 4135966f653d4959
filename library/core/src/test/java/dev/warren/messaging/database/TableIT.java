package dev.warren.messaging.database;

import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.local.TestDatabase;
import dev.warren.messaging.States.Change;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a table promises to whoever implements {@link dev.warren.messaging.States}. */
class TableIT {

    private record Member(UUID id, String name, Instant since, long points) {

        Member with(long points) {
            return new Member(id, name, since, points);
        }
    }

    private static final Table<Member> MEMBERS = new Table<Member>(
                    "members",
                    row -> new Member(row.id("id"), row.text("name"), row.time("since"), row.number("points")),
                    fixed("id", "uuid", Member::id),
                    fixed("name", "text", Member::name),
                    fixed("since", "timestamptz", Member::since),
                    column("points", "bigint", Member::points))
            .withSteps();

    private static final Member ADA =
            new Member(new UUID(0, 1), "{\"Ada\", \\}", Instant.parse("2026-03-01T10:00:00.123Z"), 1);
    private static final Member NOBODY = new Member(new UUID(0, 2), null, null, 2);

    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        var database = TestDatabase.fresh();
        connection = DriverManager.getConnection(database.jdbcUrl(), database.owner(), database.password());
        Sql.update(
                connection,
                "create table members (id uuid primary key, name text, since timestamptz, points bigint, step text)");
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @Test
    void new_rows_are_inserted_others_updated_and_all_read_as_they_were_written() throws SQLException {
        MEMBERS.save(connection, List.of(new Change<>(null, NOBODY), new Change<>(null, ADA, "first")));
        assertThat(lock()).containsExactly(ADA, NOBODY);

        MEMBERS.save(connection, List.of(new Change<>(ADA, ADA.with(7), "second"), new Change<>(NOBODY, NOBODY)));
        assertThat(lock()).containsExactly(ADA.with(7), NOBODY);
        assertThat(MEMBERS.select(connection, "since < ?", Instant.now())).containsExactly(ADA.with(7));
        assertThat(MEMBERS.steps(connection, List.of(ADA.id(), NOBODY.id()))).isEqualTo(Map.of(ADA.id(), "second"));
    }

    private List<Member> lock() throws SQLException {
        return MEMBERS.lock(connection, List.of(NOBODY.id(), ADA.id(), new UUID(0, 3)));
    }

    @Test
    void a_row_that_somebody_else_has_inserted_meanwhile_is_a_unique_violation() throws SQLException {
        MEMBERS.save(connection, List.of(new Change<>(null, ADA)));

        assertThatThrownBy(() -> MEMBERS.save(connection, List.of(new Change<>(null, ADA.with(2)))))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23505"));
    }
}
