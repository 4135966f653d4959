package dev.warren.internal.jdbc;

import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.connections.Pipeline;
import dev.warren.local.TestDatabase;
import dev.warren.messaging.States.Change;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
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

    @Test
    void one_row_and_several_rows_are_stored_alike() throws SQLException {
        MEMBERS.save(connection, List.of(new Change<>(null, ADA)));
        MEMBERS.save(connection, List.of(new Change<>(null, NOBODY)));
        assertThat(MEMBERS.lock(connection, List.of(ADA.id()))).containsExactly(ADA);
        assertThat(MEMBERS.lock(connection, List.of(NOBODY.id()))).containsExactly(NOBODY);

        MEMBERS.save(connection, List.of(new Change<>(ADA, ADA.with(5)), new Change<>(NOBODY, NOBODY.with(6))));
        assertThat(lock()).containsExactly(ADA.with(5), NOBODY.with(6));
    }

    @Test
    void the_plans_for_one_row_are_reused_in_a_large_table() throws SQLException {
        Sql.update(connection, "insert into members (id) select gen_random_uuid() from generate_series(1, 20000)");
        Sql.update(connection, "analyze members");
        MEMBERS.save(connection, List.of(new Change<>(null, ADA)));
        for (int points = 2; points < 20; points++) {
            MEMBERS.lock(connection, List.of(ADA.id()));
            MEMBERS.save(connection, List.of(new Change<>(ADA, ADA.with(points), points % 2 == 0 ? null : "step")));
        }

        String reused = "select left(statement, 6) as verb from pg_prepared_statements where generic_plans > 5";
        assertThat(Sql.select(connection, reused, row -> row.text("verb")))
                .containsExactlyInAnyOrder("select", "update");
    }

    @Test
    void a_pipeline_keeps_the_order_of_statements_even_with_plain_jdbc() throws SQLException {
        connection.setAutoCommit(false);
        Connection pipelined = new Pipeline(connection).connection();
        MEMBERS.save(pipelined, List.of(new Change<>(null, ADA)));
        try (var count = pipelined.prepareStatement("select count(*) from members")) {
            MEMBERS.save(pipelined, List.of(new Change<>(null, NOBODY)));
            var row = count.executeQuery();
            row.next();
            assertThat(row.getLong("count")).isEqualTo(2);
        }
    }

    @Test
    void a_deferred_statement_that_fails_prevents_the_commit() throws SQLException {
        connection.setAutoCommit(false);
        var pipeline = new Pipeline(connection);
        Sql.defer(pipeline.connection(), "insert into members (id) values (?) -- twice", ADA.id());
        MEMBERS.save(pipeline.connection(), List.of(new Change<>(null, ADA)));

        assertThatThrownBy(pipeline::flushAndCommit)
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23505"));
        connection.rollback();
        assertThat(lock()).isEmpty();
    }

    @Test
    void a_query_that_was_sent_with_a_failed_statement_has_no_result() throws SQLException {
        connection.setAutoCommit(false);
        Connection pipelined = new Pipeline(connection).connection();
        var locked = MEMBERS.deferLock(pipelined, List.of(ADA.id()));

        assertThatThrownBy(() -> Sql.update(pipelined, "delete from missing")).isInstanceOf(SQLException.class);
        assertThatThrownBy(locked::get).hasMessageContaining("sent together with one that failed");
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
