package dev.warren.internal.connections;

import static java.util.stream.Collectors.joining;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends several statements of a transaction in one round trip. A deferred statement waits for the
 * next statement whose result is needed, or for the commit. The server runs them in order, each with its own snapshot,
 * and skips the rest after an error. This needs no session state, so it also works behind a pooler. Not thread-safe.
 */
public final class Pipeline {

    /** The connection that {@code Sql} recognizes. */
    public interface Pipelined extends Connection {
        Pipeline pipeline();
    }

    /** The values of one statement. */
    public interface Parameters {
        Parameters NONE = (statement, first) -> first;

        /** Returns the index of the next placeholder. */
        int bind(PreparedStatement statement, int first) throws SQLException;
    }

    public interface Reader<T> {
        List<T> read(ResultSet rows) throws SQLException;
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

    /** Returns a connection whose JDBC calls overtake the deferred statements, and do not end the pipelining. */
    public static Connection target(Connection connection) {
        return connection instanceof Pipelined it ? it.pipeline().target : connection;
    }

    /** @param reader null for a statement that returns no rows */
    public <T> Call<T> add(String sql, Parameters values, @Nullable Reader<T> reader) throws SQLException {
        var call = new Call<>(sql, values, reader);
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
            waiting.add(new Call<>("commit", Parameters.NONE, null));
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
            waiting.addFirst(new Call<>("begin", Parameters.NONE, null));
        }
        var calls = List.copyOf(waiting);
        waiting.clear();
        // On a line of its own, so that a comment at the end of a statement cannot hide the semicolon.
        try (var statement =
                TableMarkers.prepare(target, calls.stream().map(it -> it.sql).collect(joining("\n;")))) {
            int next = 1;
            for (var call : calls) {
                next = call.values.bind(statement, next);
            }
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
            Eviction.discardIfReadOnly(target, e);
            throw e;
        }
    }

    /** One statement and, once it was sent, its result. */
    public final class Call<T> {

        private final String sql;
        private final Parameters values;
        private final @Nullable Reader<T> reader;
        private @Nullable List<T> rows;
        private int count;

        private Call(String sql, Parameters values, @Nullable Reader<T> reader) {
            this.sql = sql;
            this.reader = reader;
            this.values = values;
        }

        private void read(Statement executed) throws SQLException {
            count = executed.getUpdateCount();
            if (reader != null && count >= 0) {
                throw new SQLException("The statement returned no result set; use Sql.update for it: " + sql);
            }
            rows = reader == null ? List.of() : reader.read(executed.getResultSet());
        }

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
