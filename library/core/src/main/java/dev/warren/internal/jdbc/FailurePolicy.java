package dev.warren.internal.jdbc;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.connections.TransactionState;
import dev.warren.messaging.database.Transactions;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.postgresql.util.PSQLException;

/**
 * Decides whether a failure is an outage, is repeated at once, or ends an attempt. An instance counts the calls within one
 * attempt at one message or batch, and belongs to the thread that makes them.
 */
public final class FailurePolicy {

    private static final int UNLIMITED = Integer.MAX_VALUE;

    /** The server closed the connection because this transaction was idle or open for too long. */
    private static final Set<String> TRANSACTION_TIMEOUTS = Set.of("25P03", "25P04");

    /** The AWS JDBC wrapper has lost the session in a failover, and keeps the connection open on another server. */
    private static final Set<String> FAILOVERS = Set.of("08007", "08S02");

    private static final Pattern CONNECTION_LOST = Pattern.compile("08...|57P0[1-3]");

    /** Connection, login, no database yet, deadlock, resources, shutdown, read-only after a failover, lock timeout. */
    private static final String TRANSIENT_STATES = "(08|28|3D|40|53)...|57P..|25006|55P03";

    private static final String TOO_MANY_CONNECTIONS = "53300";

    /** What has failed. */
    public enum Work {
        HANDLER,
        NON_TRANSACTIONAL_HANDLER,
        /** The transaction of a decider's batch. If it fails, each input is tried alone. */
        DECIDER_BATCH,
        /** The transaction of one event, command or deadline. */
        DECIDER_INPUT,
        EFFECT_RESULT,
        /** Moving dead letters from their queue to their table. */
        DEAD_LETTERS,
        OUTBOX_SWEEP,
        DEADLINE_POLL,
        /** One event of a forecast. */
        DRY_RUN
    }

    /** How far a handler's transaction has come. */
    public enum Stage {
        NOT_BEGUN,
        CONNECTING,
        OPEN,
        /** It was open, and its connection is closed now. */
        DISCONNECTED,
        COMMITTING
    }

    public enum Kind {
        /** A deadlock or a serialization failure. */
        CONFLICT,
        DUPLICATE_KEY,
        LOST_CONNECTION,
        READ_ONLY,
        /** A timeout, or another error that one transaction can cause in a healthy database. */
        TIMEOUT,
        /** A table, a privilege, a connection or a resource such as disk space is missing. */
        MISSING_RESOURCE,
        /** The same in one of Warren's own statements, before the handler was called. */
        MISSING_RESOURCE_BEFORE_CALL,
        NO_CONNECTION_BEFORE_CALL,
        /** A migration has changed the columns of a prepared statement. Each connection fails once. */
        STALE_PLAN,
        /** An {@link SQLException} without an SQLSTATE, which pools and application code both throw. */
        UNEXPLAINED,
        OTHER;

        /** Returns whether an unavailable database causes such failures. */
        public boolean mayBeOutage() {
            return this != CONFLICT && this != DUPLICATE_KEY && this != STALE_PLAN && this != OTHER;
        }

        /** A read-only connection counts, because Warren discards it. */
        public boolean isConnectionGone() {
            return this == LOST_CONNECTION || this == READ_ONLY;
        }
    }

    public enum Action {
        /** Report it, wait, and repeat the work. No attempt is counted. */
        OUTAGE,
        /** Repeat the work within the same attempt. */
        REPEAT,
        /** The attempt has failed. */
        FAIL
    }

    /** @param cause the failure of the test write if that failed, and otherwise the failure of the work */
    public record Verdict(Action action, Kind kind, Throwable cause, boolean testWriteFailed) {}

    /** Writes to the database without changing anything. */
    public interface TestWrite {
        void run() throws SQLException;
    }

    /** While the database accepts the test write, the work gets this many calls, and then the action follows. */
    private record Rule(int calls, Action then) {
        /** Needs no test write. */
        static final Rule OUTAGE = new Rule(0, Action.OUTAGE);

        static Rule failAfter(int calls) {
            return new Rule(calls, Action.FAIL);
        }
    }

    private final Work work;
    private final TestWrite testWrite;
    private final Map<Kind, Integer> calls = new EnumMap<>(Kind.class);

    public FailurePolicy(Work work, TestWrite testWrite) {
        this.work = work;
        this.testWrite = testWrite;
    }

    public static FailurePolicy of(Work work, Transactions transactions) {
        return new FailurePolicy(work, () -> Availability.require(transactions));
    }

    /** Returns whether a step of the start can succeed on another connection. */
    public static boolean isTransientAtStartup(Throwable failure) {
        return Failures.isLostConnection(failure)
                || Failures.sqlState(failure)
                        .filter(TOO_MANY_CONNECTIONS::equals)
                        .isPresent();
    }

    /** Stricter than for a message: a table that a script cannot find is the script's fault. */
    public static boolean isTransientInMigration(Throwable failure) {
        return Failures.causes(failure).stream()
                .anyMatch(it -> it instanceof SQLException sql
                        && (sql.getSQLState() == null || sql.getSQLState().matches(TRANSIENT_STATES)));
    }

    /** Call it after the failed transaction has ended. Blocks as long as the test write does. */
    public Verdict classify(Throwable failure) {
        return apply(kindOf(failure), failure);
    }

    /** The same for {@link Work#HANDLER}. */
    public Verdict classify(Throwable failure, Stage stage, boolean handlerCalled) {
        return apply(kindOf(failure, stage, handlerCalled), failure);
    }

    private Verdict apply(Kind kind, Throwable failure) {
        Rule rule = rule(kind);
        if (rule.equals(Rule.OUTAGE)) {
            return outage(kind, failure, false);
        }
        if (kind.mayBeOutage()) {
            try {
                testWrite.run();
            } catch (SQLException | RuntimeException e) {
                return outage(kind, e, true);
            }
        }
        boolean mayRepeat = calls.merge(kind, 1, Integer::sum) < rule.calls();
        return new Verdict(mayRepeat ? Action.REPEAT : rule.then(), kind, failure, false);
    }

    private Verdict outage(Kind kind, Throwable cause, boolean testWriteFailed) {
        // The beginning of the outage may explain the earlier failures too.
        calls.clear();
        return new Verdict(Action.OUTAGE, kind, cause, testWriteFailed);
    }

    private Rule rule(Kind kind) {
        return switch (work) {
            case HANDLER -> handlerRule(kind);
            // Nothing rolls back what the handler did, so only its retry schedule repeats it.
            case NON_TRANSACTIONAL_HANDLER -> Rule.failAfter(1);
            case DECIDER_BATCH -> batchRule(kind);
            case DECIDER_INPUT -> deciderRule(kind);
            // It has no retry schedule, so a pool's timeout without an SQLSTATE must not end it.
            case EFFECT_RESULT ->
                kind == Kind.UNEXPLAINED ? Rule.OUTAGE : kind == Kind.TIMEOUT ? Rule.failAfter(3) : deciderRule(kind);
            // A dead letter has nowhere else to go, so it loses nothing by waiting.
            case DEAD_LETTERS -> kind.mayBeOutage() ? Rule.OUTAGE : Rule.failAfter(1);
            case OUTBOX_SWEEP ->
                kind == Kind.MISSING_RESOURCE || kind == Kind.UNEXPLAINED
                        ? Rule.OUTAGE
                        : Rule.failAfter(kind.isConnectionGone() ? UNLIMITED : 1);
            // The decider classifies the failure again, and makes the test write.
            case DEADLINE_POLL ->
                kind.mayBeOutage() && kind != Kind.TIMEOUT && kind != Kind.UNEXPLAINED
                        ? Rule.OUTAGE
                        : Rule.failAfter(1);
            // One lost connection or stale plan does not show that the event would fail.
            case DRY_RUN -> Rule.failAfter(kind.isConnectionGone() || kind == Kind.STALE_PLAN ? 2 : 1);
        };
    }

    private static Rule handlerRule(Kind kind) {
        return switch (kind) {
            case CONFLICT -> Rule.failAfter(5);
            // Each call may get another connection of the pool.
            case STALE_PLAN -> Rule.failAfter(20);
            case DUPLICATE_KEY -> Rule.failAfter(2);
            case LOST_CONNECTION -> Rule.failAfter(3);
            // A handler's statements can depend on the message, and can go to another database.
            case MISSING_RESOURCE, READ_ONLY, TIMEOUT, UNEXPLAINED, OTHER -> Rule.failAfter(1);
            // The cause may be a connection with another search path, which the test write discards.
            case MISSING_RESOURCE_BEFORE_CALL -> new Rule(3, Action.OUTAGE);
            case NO_CONNECTION_BEFORE_CALL -> Rule.failAfter(UNLIMITED);
        };
    }

    private static Rule deciderRule(Kind kind) {
        return switch (kind) {
            // A decider is pure, and a conflict is how it learns that another instance changed the state first.
            case CONFLICT -> Rule.failAfter(UNLIMITED);
            case DUPLICATE_KEY -> Rule.failAfter(5);
            case LOST_CONNECTION, NO_CONNECTION_BEFORE_CALL, UNEXPLAINED -> Rule.failAfter(3);
            // A failover or a migration affects many connections of a pool, and each call discards or repairs one.
            case READ_ONLY, STALE_PLAN -> Rule.failAfter(50);
            // All inputs use the same storage, so the next one would fail too.
            case MISSING_RESOURCE, MISSING_RESOURCE_BEFORE_CALL -> Rule.OUTAGE;
            case TIMEOUT, OTHER -> Rule.failAfter(1);
        };
    }

    /** Splitting a batch costs no attempt, so a batch is repeated less often than one input. */
    private static Rule batchRule(Kind kind) {
        return switch (kind) {
            case CONFLICT, STALE_PLAN -> Rule.failAfter(5);
            case LOST_CONNECTION, READ_ONLY, UNEXPLAINED -> Rule.failAfter(2);
            default -> deciderRule(kind);
        };
    }

    public static Kind kindOf(Throwable failure) {
        Kind kind = Failures.sqlException(failure).map(FailurePolicy::byState).orElse(Kind.OTHER);
        return kind == Kind.OTHER && isStalePlan(failure) ? Kind.STALE_PLAN : kind;
    }

    /** The PostgreSQL manual lists the SQLSTATEs in appendix A. */
    private static Kind byState(SQLException e) {
        // A pool that has no connection reports no SQLSTATE, or that of its last attempt to connect.
        boolean isFromPool = e instanceof SQLTransientConnectionException;
        String state = e.getSQLState();
        if (state == null || state.length() != 5) {
            return isFromPool ? Kind.MISSING_RESOURCE : Kind.UNEXPLAINED;
        }
        if (Failures.isLostConnection(e)) {
            return Failures.isReadOnly(e) ? Kind.READ_ONLY : Kind.LOST_CONNECTION;
        }
        return switch (state) {
            case "23505", "23P01" -> Kind.DUPLICATE_KEY;
            // a constraint that was deferred to the commit; an SQL error that application code has caught
            case "40002", TransactionState.ABORTED -> Kind.OTHER;
            // no such table, no right to it: a deployment that is not finished, not a message that is wrong
            case "42P01", "42501", "3F000" -> Kind.MISSING_RESOURCE;
            // a named statement is missing or exists already: a pooler has changed the session
            case "26000", "42P05" -> Kind.MISSING_RESOURCE;
            default ->
                switch (state.substring(0, 2)) {
                    case "40" -> Kind.CONFLICT;
                    // transaction state, lock not available, operator intervention such as a statement timeout
                    case "25", "55", "57" -> isFromPool ? Kind.MISSING_RESOURCE : Kind.TIMEOUT;
                    // connection, login, no such database, resources, system error
                    case "08", "28", "3D", "53", "58" -> Kind.MISSING_RESOURCE;
                    default -> Kind.OTHER;
                };
        };
    }

    /** "Cached plan must not change result type". The text is translated, and other errors have the same SQLSTATE. */
    private static boolean isStalePlan(Throwable e) {
        return Failures.causes(e).stream()
                .anyMatch(it -> it instanceof PSQLException refused
                        && refused.getServerErrorMessage() != null
                        && "RevalidateCachedQuery"
                                .equals(refused.getServerErrorMessage().getRoutine()));
    }

    /** Only Warren's own connection counts as lost: a handler may get the same SQLSTATE from another database. */
    private static Kind kindOf(Throwable failure, Stage stage, boolean handlerCalled) {
        Kind kind = kindOf(failure);
        String state = Failures.sqlState(failure).orElse("");
        boolean isLost = switch (stage) {
            case NOT_BEGUN -> false;
            case OPEN -> FAILOVERS.contains(state);
            case CONNECTING -> kind.mayBeOutage();
            // HikariCP closes a connection that has a stale plan.
            case DISCONNECTED -> kind != Kind.STALE_PLAN && !TRANSACTION_TIMEOUTS.contains(state);
            case COMMITTING -> CONNECTION_LOST.matcher(state).matches();
        };
        if (isLost) {
            return handlerCalled ? Kind.LOST_CONNECTION : Kind.NO_CONNECTION_BEFORE_CALL;
        }
        if ((kind == Kind.MISSING_RESOURCE || kind == Kind.UNEXPLAINED) && stage == Stage.OPEN && !handlerCalled) {
            return Kind.MISSING_RESOURCE_BEFORE_CALL;
        }
        return kind == Kind.LOST_CONNECTION ? Kind.MISSING_RESOURCE : kind;
    }
}
