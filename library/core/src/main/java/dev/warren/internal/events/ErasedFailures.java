package dev.warren.internal.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.internal.amqp.Headers;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Removes the reasons and stack traces that name an erased person from a dead letter that must stay. */
final class ErasedFailures {

    private static final String ERASED = "Erased, because it named a person";
    private static final List<String> HEADERS = List.of("warren-reason", "warren-stack-trace", "warren-history");

    private static final String LOCK = "select properties from /*warren.*/dead_letters where id = ? for update";

    private static final String CLEAR = """
            update /*warren.*/dead_letters
            set properties = ?, version = version + 1,
                reason = case when strpos(lower(reason), ?) > 0 then ? else reason end
            where id = ?""";

    private ErasedFailures() {}

    /** Returns those that name the person. The longest comes first, because a stack trace may contain a reason. */
    static List<String> naming(UUID person, byte[] properties) {
        Map<String, Object> headers =
                Headers.of(StoredMessage.of(properties, new byte[0]).properties());
        var values = new ArrayList<Object>();
        for (String name : HEADERS) {
            Object value = headers.getOrDefault(name, "");
            if (value instanceof List<?> history) {
                values.addAll(history);
            } else {
                values.add(value);
            }
        }
        return values.stream()
                .map(it -> String.valueOf(it))
                .filter(it -> StoredMessage.ids(it.getBytes(UTF_8)).contains(person))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    static void clear(Connection transaction, UUID letter, UUID person) throws SQLException {
        for (byte[] properties : Sql.select(transaction, LOCK, row -> row.bytes("properties"), letter)) {
            String encoded = new String(properties, ISO_8859_1);
            for (String failure : naming(person, properties)) {
                String bytes = new String(failure.getBytes(UTF_8), ISO_8859_1);
                // A text of the same length keeps the encoding valid. The failure has a UUID, so it is long enough.
                encoded = encoded.replace(bytes, ERASED + " ".repeat(bytes.length() - ERASED.length()));
            }
            Sql.update(transaction, CLEAR, encoded.getBytes(ISO_8859_1), person.toString(), ERASED, letter);
        }
    }
}
