package dev.warren.internal.jdbc;

import static java.util.stream.Collectors.joining;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.connections.Pipeline;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.postgresql.PGConnection;

/** Adapts text that must be stored, such as the reason for a failure, to the database's encoding. Thread-safe. */
public final class StorableText {
    /** SQL_ASCII stores the driver's UTF-8 unconverted. */
    private static final Set<String> UNLIMITED = Set.of("UTF8", "SQL_ASCII");

    /** The code points that each encoding is known to have. The server is asked, because Java's tables differ. */
    private static final Map<String, Set<Integer>> ACCEPTED = new ConcurrentHashMap<>();

    private StorableText() {}

    /**
     * Returns the text unchanged if the encoding has all of its characters. Otherwise, each character outside ASCII is
     * replaced by its JSON escape, so a JSON text keeps its value. May block on the database.
     */
    public static String of(Connection connection, String text) throws SQLException {
        if (isAscii(text)) {
            return text;
        }
        Connection target = Pipeline.target(connection);
        String encoding = encoding(target);
        if (UNLIMITED.contains(encoding)) {
            return text;
        }
        Set<Integer> accepted = ACCEPTED.computeIfAbsent(encoding, it -> ConcurrentHashMap.newKeySet());
        List<Integer> untried = text.codePoints()
                .filter(it -> it > 127 && !accepted.contains(it))
                .distinct()
                .boxed()
                .toList();
        if (untried.isEmpty()
                || accepts(target, untried.stream().map(Character::toString).collect(joining(" ")))) {
            accepted.addAll(untried);
            return text;
        }
        return text.chars()
                .mapToObj(it -> it > 127 ? "\\u" + HexFormat.of().toHexDigits((char) it) : Character.toString(it))
                .collect(joining());
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 127) {
                return false;
            }
        }
        return true;
    }

    private static String encoding(Connection connection) throws SQLException {
        String reported = connection.isWrapperFor(PGConnection.class)
                ? connection.unwrap(PGConnection.class).getParameterStatus("server_encoding")
                : null;
        return reported != null
                ? reported
                : Sql.select(connection, "show server_encoding", row -> row.text("server_encoding"))
                        .getFirst();
    }

    private static boolean accepts(Connection connection, String characters) throws SQLException {
        Savepoint before = connection.getAutoCommit() ? null : connection.setSavepoint();
        boolean isAccepted = true;
        try {
            // Returning the text also tries the conversion back to UTF-8.
            Sql.select(connection, "select ?::text", row -> true, characters);
        } catch (SQLException e) {
            if (!Failures.isAboutValues(e)) {
                throw e;
            }
            isAccepted = false;
        }
        if (before != null) {
            connection.rollback(before);
            connection.releaseSavepoint(before);
        }
        return isAccepted;
    }
}
