package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.jdbc.FailurePolicy.Kind;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

class FailuresTest {

    @ParameterizedTest
    @CsvSource({
        "08001, MISSING_RESOURCE", // cannot connect
        "08006, LOST_CONNECTION", // connection lost
        "28P01, MISSING_RESOURCE", // wrong password
        "3D000, MISSING_RESOURCE", // no such database
        "53100, MISSING_RESOURCE", // disk full
        "53300, MISSING_RESOURCE", // too many connections
        "57P01, LOST_CONNECTION", // shutting down
        "57P03, TIMEOUT", // starting up
        "57014, TIMEOUT", // statement time-out
        "58030, MISSING_RESOURCE", // I/O error
        "25006, READ_ONLY", // read-only after a failover
        "25P03, LOST_CONNECTION", // idle in transaction for too long
        "55P03, TIMEOUT", // lock time-out
        "55000, TIMEOUT", // does not accept connections
        "42P01, MISSING_RESOURCE", // table is not there yet
        "42501, MISSING_RESOURCE", // right is not granted yet
        "42P05, MISSING_RESOURCE", // named statement behind a pooler
        "40001, CONFLICT", // serialization failure
        "40P01, CONFLICT", // deadlock
        "23505, DUPLICATE_KEY", // unique violation
        "23P01, DUPLICATE_KEY", // exclusion violation
        "40002, OTHER", // deferred constraint
        "25P02, OTHER", // transaction aborted by an earlier error
        "23514, OTHER", // check violation
        "23502, OTHER", // not null violation
        "22001, OTHER", // too long
        "22021, OTHER", // character that cannot be stored
        "54000, OTHER", // too large for an index
        "42601, OTHER", // syntax error
        "XX000, OTHER"
    })
    void an_error_is_known_by_its_state(String state, Kind meaning) {
        assertThat(FailurePolicy.kindOf(new SQLException("no", state))).isEqualTo(meaning);
    }

    @Test
    void an_error_without_a_proper_state_comes_from_the_pool() {
        assertThat(FailurePolicy.kindOf(new SQLTransientConnectionException("timed out after 1000ms")))
                .isEqualTo(Kind.MISSING_RESOURCE);
        assertThat(FailurePolicy.kindOf(new SQLException("no", "0"))).isEqualTo(Kind.UNEXPLAINED);
    }

    @ParameterizedTest
    @CsvSource({
        "57014, true, false",
        "55P03, true, false",
        "25001, true, false",
        "57P01, true, true",
        "25P03, true, true",
        "08006, true, true",
        "08001, false, false",
        "53100, false, false",
        "42P01, false, false",
        "25P02, false, false"
    })
    void some_states_need_a_check_of_the_database(String state, boolean ambiguous, boolean lostConnection) {
        var ambiguousKinds = Set.of(Kind.TIMEOUT, Kind.LOST_CONNECTION, Kind.READ_ONLY);

        assertThat(ambiguousKinds.contains(FailurePolicy.kindOf(new SQLException("no", state))))
                .isEqualTo(ambiguous);
        assertThat(Failures.isLostConnection(new SQLException("no", state))).isEqualTo(lostConnection);
        assertThat(FailurePolicy.kindOf(new SQLTransientConnectionException("the pool timed out", state)))
                .isNotIn(ambiguousKinds);
    }

    @Test
    void an_error_is_known_within_that_of_a_library() {
        var wrapped = new IllegalStateException("cannot execute", new SQLException("no", "40P01"));

        assertThat(FailurePolicy.kindOf(wrapped)).isEqualTo(Kind.CONFLICT);
        assertThat(FailurePolicy.kindOf(new IllegalStateException("no paper"))).isEqualTo(Kind.OTHER);
    }

    @Test
    void a_reason_names_the_constraint_and_not_the_values() {
        var server = new ServerErrorMessage(
                "SERROR\0C23505\0Mduplicate key value violates unique constraint \"users_email\"\0"
                        + "DKey (email)=(ann@example.org) already exists.\0nusers_email\0\0");
        var refused = new PSQLException(server, true);
        var batch = new BatchUpdateException(
                "Batch entry 0 insert into users values ('ann@example.org') was aborted: " + refused.getMessage(),
                "23505",
                0,
                new int[0],
                refused);
        assertThat(Failures.reason(batch))
                .isEqualTo("duplicate key value violates unique constraint \"users_email\" (SQLSTATE 23505)");
        assertThat(Failures.reason(new IllegalStateException("wrapped", refused)))
                .isEqualTo(Failures.reason(refused));
    }

    @Test
    void a_reason_is_never_empty() {
        assertThat(Failures.reason(new NullPointerException()))
                .as("people filter dead letters by it")
                .contains("NullPointerException");
        assertThat(Failures.describe(new NullPointerException())).isEqualTo("null pointer");
        assertThat(Failures.describe(new RuntimeException(new IllegalStateException("no tea"))))
                .isEqualTo("no tea");
        assertThat(Failures.reason(new SQLException("timed out"))).isEqualTo("timed out");
    }
}
