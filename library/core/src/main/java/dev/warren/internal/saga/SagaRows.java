package dev.warren.internal.saga;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads rows of {@code warren_sagas}. */
final class SagaRows {

    /** The columns that every release has, except for the two of JSON. */
    static final String RELEASED = "saga, key, status, step, since, deadline";

    static final String PLAIN = RELEASED + ", timeout_since, extension";
    static final String ALL = PLAIN + ", data, progress";
    private static final String SIZE = "(coalesce(octet_length(data::text), 0) + octet_length(progress::text))";

    /** The JSON of small rows only, so that many rows fit into memory. See {@link #whole}. */
    static final String SMALL_JSON =
            "case when %1$s <= 16384 then data end as data, case when %1$s <= 16384 then progress end as progress"
                    .formatted(SIZE);

    private SagaRows() {}

    /** Reads a row with {@link #SMALL_JSON}, and fetches it again if it is large. Returns empty if it is gone by then. */
    static <T> Optional<T> whole(Connection connection, String columns, Row row, Sql.Reader<T> reader)
            throws SQLException {
        return row.text("progress") == null
                ? fetch(connection, columns, key(row), reader)
                : Optional.of(reader.read(row));
    }

    static <T> Optional<T> fetch(Connection connection, String columns, SagaKey key, Sql.Reader<T> reader)
            throws SQLException {
        String select = "select %s, data, progress from /*warren.*/warren_sagas where saga = ? and key = ?";
        return Sql.select(connection, select.formatted(columns), reader, key.saga(), key.key()).stream()
                .findFirst();
    }

    /** Reads {@link #ALL}. An unreadable state fails only the inputs of its instance, not the whole batch. */
    static StoredSaga read(Programs programs, Row row) throws SQLException {
        SagaKey key = key(row);
        var program = programs.get(key.saga());
        String data = row.text("data");
        String progress = row.text("progress");
        InstanceStamp stamp = InstanceStamp.NONE;
        Instant deadline = row.time("deadline");
        Object state;
        Map<String, String> formerNames = Map.of();
        try {
            JsonNode parsed = DataFormat.parse(progress);
            stamp = InstanceStamp.read(parsed);
            state = program.read(data, parsed);
            formerNames = program.formerNames(parsed);
            if (stamp.definition() != null && row.number("extension") > 0 && state instanceof SagaState<?> steps) {
                state = Timers.postpone(steps, Duration.ofMillis(row.number("extension")), StepState::sent);
            }
            // A release without the column "extension" moves only the deadline.
            Instant own = program.deadline(state);
            if (own != null && deadline != null && deadline.isAfter(own)) {
                state = program.postpone(state, Duration.between(own, deadline));
            }
        } catch (UnreadableStateException e) {
            state = e;
        }
        var details = new RowDetails(
                stamp,
                data,
                progress,
                stamp.definition() == null ? null : row.time("timeout_since"),
                null,
                programs.queuedFor(key.saga(), state),
                false,
                Map.of(),
                List.of());
        return new StoredSaga(
                key,
                state,
                formerNames,
                row.constant(SagaStatus.class, "status"),
                row.text("step"),
                row.time("since"),
                deadline,
                List.of(),
                details);
    }

    static SagaKey key(Row row) throws SQLException {
        return new SagaKey(row.text("saga"), row.text("key"));
    }
}
