package dev.warren.internal.connections;

import dev.warren.internal.support.UntrustedPeerException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.postgresql.util.PSQLException;

/** Reads the causes of a failure, and describes it for people. */
public final class Failures {

    /** PostgreSQL's {@code read_only_sql_transaction}. */
    private static final String READ_ONLY = "25006";

    private static final Set<String> FOREIGN_KEY_VIOLATIONS = Set.of("23001", "23503");

    /** An open connection broke, or was ended by the server, by a pooler, or by Warren because it was read-only. */
    private static final Set<String> LOST_CONNECTION =
            Set.of("08003", "08006", "08P01", "25P03", "25P04", "57P01", "57P02", "57P05", READ_ONLY);

    private Failures() {}

    /** Returns what the database or its pool has reported. Libraries over JDBC wrap that in their own exceptions. */
    public static Optional<SQLException> sqlException(Throwable e) {
        return causes(e).stream()
                .filter(SQLException.class::isInstance)
                .map(SQLException.class::cast)
                .findFirst();
    }

    /** Returns the SQLSTATE of the first {@link SQLException} among the failure and its causes. */
    public static Optional<String> sqlState(Throwable e) {
        return sqlException(e).map(SQLException::getSQLState);
    }

    /** Returns the failure followed by its causes, at most 32 in all, because causes can form a cycle. */
    public static List<Throwable> causes(Throwable e) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause)
                .limit(32)
                .toList();
    }

    /** Returns whether the connection is gone. Another one may work, and a commit that was under way may have succeeded. */
    public static boolean isLostConnection(Throwable e) {
        return stateOfStatement(e).filter(LOST_CONNECTION::contains).isPresent();
    }

    /** Returns whether a write was refused because the transaction or the server is read-only. */
    public static boolean isReadOnly(Throwable e) {
        return sqlState(e).filter(READ_ONLY::equals).isPresent();
    }

    /** Returns whether a statement was cancelled, usually by {@code statement_timeout}. */
    public static boolean isCancelled(Throwable e) {
        return sqlState(e).filter("57014"::equals).isPresent();
    }

    /** A pool that has no connection reports the SQLSTATE of its last attempt to connect, which is left out here. */
    private static Optional<String> stateOfStatement(Throwable e) {
        return sqlException(e)
                .filter(it -> !(it instanceof SQLTransientConnectionException))
                .map(SQLException::getSQLState);
    }

    /** Describes an outage for health and the log: its kind, the database's own message, and what to do if that is known. */
    public static String describeOutage(Throwable e) {
        String description = switch (sqlState(e).orElse("")) {
            case "42P01", "3F000" -> "a table or schema is missing: %s; run the migrations or correct the name";
            case "42501" -> "the database role lacks a privilege: %s; grant it";
            case "26000", "42P05" ->
                "the pooler does not support named statements: %s; add prepareThreshold=0 to the JDBC URL";
            case READ_ONLY -> "the database is read-only: %s";
            default -> "the database is unavailable: %s";
        };
        return description.formatted(reason(e));
    }

    /**
     * Whether what was stored breaks a rule, however often it is tried: data exceptions and integrity constraints.
     * Foreign keys do not count, because an event that was overtaken may still add or delete the other row.
     */
    public static boolean isAboutValues(Throwable e) {
        return sqlException(e)
                .map(SQLException::getSQLState)
                .filter(state -> state.startsWith("22") || state.startsWith("23"))
                .filter(state -> !FOREIGN_KEY_VIOLATIONS.contains(state))
                .isPresent();
    }

    /** The cause of all others. */
    public static Throwable deepest(Throwable e) {
        return causes(e).getLast();
    }

    /**
     * What went wrong, in one line, for a log or a dead letter. The driver's own text repeats the values that were bound, and those may
     * be personal.
     */
    public static String reason(Throwable e) {
        for (Throwable cause : causes(e)) {
            if (cause instanceof PSQLException refused && refused.getServerErrorMessage() != null) {
                return "%s (SQLSTATE %s)"
                        .formatted(refused.getServerErrorMessage().getMessage(), refused.getSQLState());
            }
        }
        return UntrustedPeerException.of("the database", e)
                .map(Throwable::getMessage)
                .orElseGet(() -> e instanceof SQLException ? e.getMessage() : e.toString());
    }

    /** Any failure for people, without the name of a class; never empty. */
    public static String describe(Throwable e) {
        String message = e.getMessage();
        if (e.getCause() != null
                && (message == null || message.equals(e.getCause().toString()))) {
            return describe(e.getCause());
        }
        String kind = kind(e);
        if (message == null || message.isBlank()) {
            return kind.isEmpty() ? "no reason given" : kind;
        }
        // These name only the thing, not what is wrong with it.
        return e instanceof FileSystemException || e instanceof UnknownHostException || e instanceof Error
                ? kind + ": " + message
                : message;
    }

    /** What kind of failure it is, such as "socket timeout": for where its message may hold a secret or personal data. */
    public static String kind(Throwable e) {
        return e.getClass()
                .getSimpleName()
                .replaceFirst("(?<=.)(Exception|Error)$", "")
                .replaceAll("(?<=[a-z])(?=[A-Z])", " ")
                .toLowerCase(Locale.ROOT);
    }
}
