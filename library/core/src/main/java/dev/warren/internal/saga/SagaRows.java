package dev.warren.internal.saga;

import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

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

    /** Quotes in the values of {@code progress} are escaped, so only a stamp can begin like this. */
    private static final String STAMP = ",\"instance\":{\"definition\":\"";

    private static final String ID = "\",\"id\":\"";
    private static final String HEADERS = "\",\"headers\":";

    /** These precede the stamp, because earlier releases read the stamp's fields by their position. */
    private static final String CALL_ID = ",\"callId\":\"";

    private static final String STARTED_BY = ",\"startedBy\":\"";
    private static final String STARTER_KEY = ",\"starterKey\":\"";
    private static final String STARTER_REPLIES = ",\"starterReplies\":\"";
    private static final String REPLY_RULE = ",\"replyRule\":\"";
    private static final String START = ",\"startDigest\":\"";
    private static final String DETACHED = ",\"detached\":\"";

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
        Program.Columns columns = columns(row);
        InstanceStamp stamp = stamp(columns.progress());
        Instant deadline = row.time("deadline");
        Object state;
        Map<String, String> formerNames = Map.of();
        try {
            state = program.read(columns);
            formerNames = program.formerNames(columns);
            if (stamp.definition() != null && row.number("extension") > 0 && state instanceof SagaState<?> steps) {
                state = Timers.extendTimeouts(steps, Duration.ofMillis(row.number("extension")));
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
                columns.data(),
                columns.progress(),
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

    static Program.Columns columns(Row row) throws SQLException {
        return new Program.Columns(row.text("data"), row.text("progress"));
    }

    static SagaKey key(Row row) throws SQLException {
        return new SagaKey(row.text("saga"), row.text("key"));
    }

    /** It is part of {@code progress}, so that a release which does not know it removes it when it changes the instance. */
    static InstanceStamp stamp(String progress) {
        int stamp = progress.lastIndexOf(STAMP);
        if (stamp < 0) {
            return InstanceStamp.NONE;
        }
        // Parsing it as JSON would be a large part of the cost of a row.
        int end = progress.indexOf('"', stamp + STAMP.length());
        String definition = progress.substring(stamp + STAMP.length(), end).replace(KnownDefinitions.NEWEST_FORMAT, "");
        UUID id = null;
        if (progress.startsWith(ID, end)) {
            int start = end + ID.length();
            end = progress.indexOf('"', start);
            id = UUID.fromString(progress.substring(start, end));
        }
        var headers = new HashMap<String, String>();
        if (progress.startsWith(HEADERS, end)) {
            DataFormat.parse(progress.substring(end + HEADERS.length(), progress.length() - 2))
                    .properties()
                    .forEach(it -> headers.put(it.getKey(), it.getValue().asText()));
        }
        String rule = text(progress, REPLY_RULE, stamp);
        return new InstanceStamp(
                id,
                id(progress, CALL_ID, stamp),
                id(progress, STARTED_BY, stamp),
                id(progress, STARTER_KEY, stamp),
                text(progress, STARTER_REPLIES, stamp),
                rule == null ? null : ReplyRule.valueOf(rule),
                text(progress, START, stamp),
                text(progress, DETACHED, stamp) != null,
                definition,
                headers);
    }

    private static @Nullable UUID id(String progress, String field, int stamp) {
        String text = text(progress, field, stamp);
        return text == null ? null : UUID.fromString(text);
    }

    /** Searches only before the stamp, whose headers can have any name. */
    private static @Nullable String text(String progress, String field, int stamp) {
        int found = progress.indexOf(field, 0, stamp);
        int start = found + field.length();
        return found < 0 ? null : progress.substring(start, progress.indexOf('"', start));
    }

    /** @param value has no character that JSON escapes */
    private static String field(String field, @Nullable Object value) {
        return value == null ? "" : field + value + "\"";
    }

    static String storedDefinition(String progress, InstanceStamp stamp) {
        return stamp.definition() + (StateFormat.isNewestFormat(progress) ? KnownDefinitions.NEWEST_FORMAT : "");
    }

    /** @param progress a JSON object with at least one field */
    static String stamped(String progress, InstanceStamp stamp) {
        return progress.substring(0, progress.length() - 1)
                + field(REPLY_RULE, stamp.replyRule()) + field(START, stamp.start())
                + field(DETACHED, stamp.isDetached() ? true : null)
                + field(STARTER_REPLIES, stamp.starterReplies())
                + field(STARTER_KEY, stamp.starterKey()) + field(STARTED_BY, stamp.startedBy())
                + field(CALL_ID, stamp.callId()) + STAMP
                + storedDefinition(progress, stamp)
                + (stamp.id() == null ? "" : ID + stamp.id())
                + (stamp.headers().isEmpty()
                        ? "\""
                        : HEADERS + DataFormat.generate(it -> it.writeObject(stamp.headers())))
                + "}}";
    }
}
