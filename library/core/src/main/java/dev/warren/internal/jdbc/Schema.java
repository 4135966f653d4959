package dev.warren.internal.jdbc;

import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.connections.JdbcTransactions;
import dev.warren.internal.connections.TableMarkers;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Transactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The database schema of Warren's tables. Warren's statements have an SQL comment, {@link #MARKER}, before each of those
 * tables. By default they use the search path. A connection {@linkplain #on(Connection) with a
 * schema} replaces the comment, so it leaves the application's statements and its session as they are.
 *
 * @param name null for the search path
 */
public record Schema(@Nullable String name) {
    public static final String MARKER = TableMarkers.MARKER;

    /** Warren's tables after the newest migration, except for the history of migrations. */
    public static final List<String> TABLES = List.of("""
            inbox outbox publishing suspects dead_letters dead_letter_audit redrives erased_subjects caught_up
            ordered_subjects ordered_types held_events warren_sagas warren_saga_audit warren_console_audit
            warren_services warren_saga_definitions warren_saga_calls warren_pauses warren_markers
            warren_subscriptions warren_consumers warren_returning_messages warren_queues warren_instances
            warren_waiting_events warren_saga_commands warren_erasures warren_published_fields""".split("\\s"));

    private interface Wrapper {
        Object wrapped();

        Schema warrenSchema();
    }

    private interface WrappedConnection extends Connection, Wrapper {}

    private interface WrappedDataSource extends DataSource, Wrapper {}

    private record Chained(Schema schema, ChainedTransactions manager) implements ChainedTransactions {

        @Override
        public void run(Sql.Work<?> work) throws SQLException {
            manager.run(transaction -> work.in(schema.on(transaction)));
        }

        @Override
        public boolean acceptsConnection() {
            return manager.acceptsConnection();
        }

        /** The connection is from a data source that has the schema. */
        @Override
        public void runOn(Connection connection, Sql.Work<?> work, Runnable endsWithCommit) throws SQLException {
            manager.runOn(connection, work, endsWithCommit);
        }
    }

    /** Returns the schema that a data source was {@linkplain #on(DataSource) given}. */
    public static Schema of(DataSource database) {
        return database instanceof Wrapper it ? it.warrenSchema() : new Schema(null);
    }

    /** Returns the application's own object, which frameworks recognize by its identity or class. */
    @SuppressWarnings("unchecked") // a wrapper has the type of what it wraps
    public static <T> T unwrap(T connectionOrDataSource) {
        return connectionOrDataSource instanceof Wrapper it ? (T) it.wrapped() : connectionOrDataSource;
    }

    /** Qualifies the marked tables. A marker before a string literal qualifies the name in it, for {@code to_regclass}. */
    public String resolve(String sql) {
        if (name == null) {
            return sql.replace(MARKER, "");
        }
        String qualifier = '"' + name + "\".";
        return sql.replace(MARKER + "'", "'" + qualifier).replace(MARKER, qualifier);
    }

    public Connection on(Connection connection) {
        return name == null || connection instanceof Wrapper
                ? connection
                : Forwarding.to(connection, WrappedConnection.class, this::intercept);
    }

    public DataSource on(DataSource database) {
        return name == null ? database : Forwarding.to(database, WrappedDataSource.class, this::intercept);
    }

    public Transactions on(Transactions transactions) {
        if (name == null) {
            return transactions;
        }
        if (transactions instanceof ChainedTransactions chained) {
            return new Chained(this, chained);
        }
        return transactions instanceof JdbcTransactions plain
                ? Transactions.of(on(plain.database()))
                : work -> transactions.run(transaction -> work.in(on(transaction)));
    }

    private @Nullable Object intercept(Forwarding.Call call) throws SQLException {
        return switch (call.name()) {
            case "wrapped" -> call.target();
            case "warrenSchema" -> this;
            case "isWrapperFor" -> call.arguments()[0] == TableMarkers.Resolving.class ? Boolean.TRUE : call.proceed();
            case "getConnection" -> call.proceed() instanceof Connection connection ? on(connection) : null;
            case "prepareStatement" -> {
                call.arguments()[0] = resolve((String) call.arguments()[0]);
                yield call.proceed();
            }
            default -> call.proceed();
        };
    }
}
