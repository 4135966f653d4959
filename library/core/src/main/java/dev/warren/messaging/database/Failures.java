package dev.warren.messaging.database;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.UntrustedPeerException;
import java.net.UnknownHostException;
import java.nio.file.FileSystemException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.postgresql.util.PSQLException;

/** What a database error means for the batch that met it. */
@API(status = INTERNAL)
public enum Failures {
    /** The database is away, refuses work, or is not what the service needs: the same batch again, when it is back. */
    OUTAGE,
    /** Another transaction was faster: roll back and decide again, as often as it takes. */
    COLLISION,
    /** A row was there already. Either another instance was faster, or the input breaks a rule: decide again, but not for ever. */
    TAKEN,
    /** Something in the batch cannot be stored: find out which input, alone. */
    REJECTED;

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
        String state = said.getSQLState() == null || said.getSQLState().length() != 5 ? "08000" : said.getSQLState();
        return switch (state) {
            case "23505", "23P01" -> TAKEN;
            // a constraint that was deferred to the commit
            case "40002" -> REJECTED;
            // application code caught an SQL error; the database itself is healthy
            case TransactionState.ABORTED -> REJECTED;
            // no such table, no right to it: a deployment that is not finished, not a message that is wrong
            case "42P01", "42501", "3F000" -> OUTAGE;
            default -> ofClass(state.substring(0, 2));
        };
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

    /** Whether what was stored breaks a rule, however often it is tried: data exceptions and integrity constraints. */
    public static boolean isAboutValues(Throwable e) {
        return said(e).map(SQLException::getSQLState)
                .filter(state -> state.startsWith("22") || state.startsWith("23"))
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
