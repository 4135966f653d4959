package dev.warren.internal.jdbc;

import static java.util.stream.Collectors.joining;

import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends several statements of a transaction in one round trip. A {@linkplain Sql#defer deferred} statement waits for the
 * next statement whose result is needed, or for the commit. The server runs them in order, each with its own snapshot,
 * and skips the rest after an error. This needs no session state, so it also works behind a pooler. Not thread-safe.
 */
public final class Pipeline {

    /** The connection that {@link Sql} recognizes. */
    public interface Pipelined extends Connection {
        Pipeline pipeline();
    }

    private final Connection target;
    private final List<Call<?>> waiting = new ArrayList<>();
    private boolean defers = true;

    public Pipeline(Connection transaction) {
        this.target = transaction;
    }

    /** Returns the connection to use for the transaction's statements. */
    public Connection connection() {
        return Forwarding.to(target, Pipelined.class, call -> {
            if (call.name().equals("pipeline")) {
                return this;
            }
            // The caller now holds JDBC objects that could overtake a deferred statement.
            defers = false;
            flush();
            return call.proceed();
        });
    }

    /** Statements on this connection overtake the deferred ones. */
    Connection target() {
        return target;
    }

    /** @param reader null for a statement that returns no rows */
    public <T> Call<T> add(String sql, Sql.@Nullable Reader<T> reader, @Nullable Object[] values) throws SQLException {
        var call = new Call<>(sql, reader, values);
        waiting.add(call);
        if (!defers) {
            flush();
        }
        return call;
    }

    /** Sends the waiting statements, together with a commit if the connection allows that. The caller commits as well. */
    public void flushAndCommit() throws SQLException {
        if (!waiting.isEmpty() && !BorrowedConnection.mayCommitInStatement(target)) {
            flush();
        } else if (!waiting.isEmpty()) {
            waiting.add(new Call<>("commit", null, new Object[0]));
            // No reader may run: its failure would be taken for a rollback.
            send(false);
        }
    }

    public void flush() throws SQLException {
        if (!waiting.isEmpty()) {
            send(true);
        }
    }

    private void send(boolean readResults) throws SQLException {
        // The server answers the driver's BEGIN separately, which costs both sides a system call and a context switch.
        boolean begins = BorrowedConnection.mayBeginInStatement(target);
        if (begins) {
            waiting.addFirst(new Call<>("begin", null, new Object[0]));
        }
        var calls = List.copyOf(waiting);
        waiting.clear();
        // On a line of its own, so that a comment at the end of a statement cannot hide the semicolon.
        try (var statement =
                TableMarkers.prepare(target, calls.stream().map(it -> it.sql).collect(joining("\n;")))) {
            Sql.bind(
                    statement,
                    calls.stream().flatMap(it -> Arrays.stream(it.values)).toArray());
            if (begins) {
                Driver.executeWithOwnBegin(statement);
            } else {
                statement.execute();
            }
            for (var call : readResults ? calls : List.<Call<?>>of()) {
                call.read(statement);
                statement.getMoreResults();
            }
        } catch (SQLException e) {
            Availability.discardIfReadOnly(target, e);
            throw e;
        }
    }

    /** One statement and, once it was sent, its result. */
    public final class Call<T> implements Sql.Deferred<List<T>> {

        private final String sql;
        private final Sql.@Nullable Reader<T> reader;
        private final @Nullable Object[] values;
        private @Nullable List<T> rows;
        private int count;

        private Call(String sql, Sql.@Nullable Reader<T> reader, @Nullable Object[] values) {
            this.sql = sql;
            this.reader = reader;
            this.values = values;
        }

        private void read(Statement executed) throws SQLException {
            count = executed.getUpdateCount();
            if (reader != null && count >= 0) {
                throw new SQLException("The statement returned no result set; use Sql.update for it: " + sql);
            }
            rows = reader == null ? List.of() : Sql.rows(executed.getResultSet(), reader);
        }

        @Override
        public List<T> get() throws SQLException {
            if (rows == null) {
                flush();
            }
            if (rows == null) {
                throw new SQLException(
                        "The statement has no result, because it was sent together with one that failed",
                        TransactionState.ABORTED);
            }
            return rows;
        }

        public int count() throws SQLException {
            get();
            return count;
        }
    }
}
