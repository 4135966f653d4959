package dev.warren.internal.jdbc;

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

/** What a database error means for the batch that met it. */
public enum Failures {
    /**
     * The database may be unavailable, or lacks something that the service needs: the same batch again, when it is back.
     * {@link FailurePolicy} checks whether it really is.
     */
    OUTAGE,
    /** Another transaction was faster: roll back and decide again, as often as it takes. */
    COLLISION,
    /** A row was there already. Either another instance was faster, or the input breaks a rule: decide again, but not for ever. */
    TAKEN,
    /** Something in the batch cannot be stored: find out which input, alone. */
    REJECTED;

    /** PostgreSQL's {@code read_only_sql_transaction}. */
    private static final String READ_ONLY = "25006";

    private static final Set<String> FOREIGN_KEY_VIOLATIONS = Set.of("23001", "23503");

    /** An open connection broke, or was ended by the server, by a pooler, or by Warren because it was read-only. */
    private static final Set<String> LOST_CONNECTION =
            Set.of("08003", "08006", "08P01", "25P03", "25P04", "57P01", "57P02", "57P05", READ_ONLY);

    /** By SQLSTATE (PostgreSQL manual, appendix A). What the database has not said is the fault of something in the batch. */
    public static Failures of(Throwable e) {
        return said(e).map(Failures::ofState).orElse(REJECTED);
    }

    /** What the database or its pool has said; libraries over JDBC throw exceptions of their own because of it. */
    private static Optional<SQLException> said(Throwable e) {
        return causes(e).stream()
                .filter(SQLException.class::isInstance)
                .map(SQLException.class::cast)
                .findFirst();
    }

    /** Returns the SQLSTATE of the first {@link SQLException} among the failure and its causes. */
    public static Optional<String> sqlState(Throwable e) {
        return said(e).map(SQLException::getSQLState);
    }

    /** Returns the failure followed by its causes, at most 32 in all, because causes can form a cycle. */
    public static List<Throwable> causes(Throwable e) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause)
                .limit(32)
                .toList();
    }

    private static Failures ofState(SQLException said) {
        // The pool's own time-outs carry no state.
        String state = hasState(said) ? said.getSQLState() : "08000";
        return switch (state) {
            case "23505", "23P01" -> TAKEN;
            // a constraint that was deferred to the commit
            case "40002" -> REJECTED;
            // application code caught an SQL error; the database itself is healthy
            case TransactionState.ABORTED -> REJECTED;
            // no such table, no right to it: a deployment that is not finished, not a message that is wrong
            case "42P01", "42501", "3F000" -> OUTAGE;
            // a named statement is missing or exists already: a pooler has changed the session
            case "26000", "42P05" -> OUTAGE;
            default -> ofClass(state.substring(0, 2));
        };
    }

    private static boolean hasState(SQLException e) {
        return e.getSQLState() != null && e.getSQLState().length() == 5;
    }

    /** Returns whether neither an SQLSTATE nor the class of an {@link SQLException} shows its cause. */
    static boolean isUnexplained(Throwable e) {
        return said(e).filter(it -> !hasState(it) && !(it instanceof SQLTransientConnectionException))
                .isPresent();
    }

    /** "Cached plan must not change result type". The text is translated, and other errors have the same SQLSTATE. */
    static boolean isStalePlan(Throwable e) {
        return causes(e).stream()
                .anyMatch(it -> it instanceof PSQLException refused
                        && refused.getServerErrorMessage() != null
                        && "RevalidateCachedQuery"
                                .equals(refused.getServerErrorMessage().getRoutine()));
    }

    private static Failures ofClass(String stateClass) {
        return switch (stateClass) {
            case "40" -> COLLISION;
            // connection, login, resources, operator intervention (shutdown, statement time-out), system error,
            // read-only after failover, lock not available
            case "08", "28", "3D", "53", "57", "58", "25", "55" -> OUTAGE;
            default -> REJECTED;
        };
    }

    /** Returns whether the failure is an {@link #OUTAGE} that one transaction can also cause in a healthy database. */
    public static boolean isAmbiguous(Throwable e) {
        return of(e) == OUTAGE
                && stateOfStatement(e)
                        .filter(state -> LOST_CONNECTION.contains(state) || state.matches("(25|55|57)..."))
                        .isPresent();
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
        return said(e).filter(it -> !(it instanceof SQLTransientConnectionException))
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
        return said(e).map(SQLException::getSQLState)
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
    public static String inWords(Throwable e) {
        String message = e.getMessage();
        if (e.getCause() != null
                && (message == null || message.equals(e.getCause().toString()))) {
            return inWords(e.getCause());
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
