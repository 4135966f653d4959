package dev.warren.messaging.database;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import dev.warren.messaging.States.Change;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Maps objects to the rows of one table, for implementations of {@link dev.warren.messaging.States}. It writes any
 * number of rows with one insert and one update statement. Methods that take a connection or data source block on the
 * database. Immutable.
 *
 * <pre>{@code
 * static final Table<Points> POINTS = new Table<>(
 *         "points",
 *         row -> new Points(row.id("user_id"), row.number("points")),
 *         fixed("user_id", "uuid", Points::user),
 *         column("points", "bigint", Points::points));
 * }</pre>
 *
 * @since 0.1.0
 */
public final class Table<T> {

    /** A column definition. Create it with {@link Table#column} or {@link Table#fixed}. */
    public record Column<T>(String name, String type, boolean isFixed, Function<Change<T>, ?> value) {}

    private final String name;
    private final Sql.Reader<T> reader;
    private final List<Column<T>> columns;
    private final List<Column<T>> written;
    private final List<Column<T>> updated;
    private final String select;
    private final Variants lock;
    private final Variants insert;
    private final Variants update;

    /** PostgreSQL plans a lookup by an array again for each execution, but reuses the plan for a single key. */
    private record Variants(String one, String many) {}

    /**
     * Defines the mapping for an existing table.
     *
     * @param columns the columns to read and write; the first is the primary key
     */
    @SafeVarargs
    public Table(String name, Sql.Reader<T> reader, Column<T>... columns) {
        this(name, reader, List.of(columns), List.of(columns));
    }

    private Table(String name, Sql.Reader<T> reader, List<Column<T>> columns, List<Column<T>> written) {
        String key = columns.getFirst().name();
        this.name = name;
        this.reader = reader;
        this.columns = columns;
        this.written = written;
        this.updated = Stream.concat(
                        Stream.of(columns.getFirst()), written.stream().skip(1).filter(it -> !it.isFixed()))
                .toList();
        this.select = "select %s from %s where ".formatted(names(), name);
        this.lock = new Variants(
                select + key + " = ? for update", select + "%1$s = any(?) order by %1$s for update".formatted(key));
        String into = "insert into %s (%s) ".formatted(name, each(written, "%s"));
        this.insert = new Variants(
                into + "values (%s)".formatted(each(written, "?::%2$s")),
                // In the order of the keys: two instances that insert the same rows meet at the first and not
                // crosswise.
                into + "select * from unnest(%s) order by 1".formatted(each(written, "?::%2$s[]")));
        String from = "update %1$s set %2$s from %%s as new (%3$s) where %1$s.%4$s = new.%4$s"
                .formatted(name, each(updated.subList(1, updated.size()), "%1$s = new.%1$s"), each(updated, "%s"), key);
        this.update = new Variants(
                from.formatted("(values (%s))".formatted(each(updated, "?::%2$s"))),
                from.formatted("unnest(%s)".formatted(each(updated, "?::%2$s[]"))));
    }

    /**
     * Defines a column that is written by inserts and updates.
     *
     * @param type the PostgreSQL type, such as {@code bigint}
     * @param value returns the column's value for an object, which can be null
     */
    public static <T> Column<T> column(String name, String type, Function<T, ?> value) {
        return new Column<>(name, type, false, change -> value.apply(change.after()));
    }

    /** Like {@link #column}, for a column that is written by the insert and never updated. */
    public static <T> Column<T> fixed(String name, String type, Function<T, ?> value) {
        return new Column<>(name, type, true, change -> value.apply(change.after()));
    }

    /**
     * Returns a copy that also writes the {@linkplain Change#step() trace context} of each row's last change. The table
     * must have a {@code text} column named {@code step}.
     */
    public Table<T> withSteps() {
        var step = new Column<T>("step", "text", false, Change::step);
        return new Table<>(
                name,
                reader,
                columns,
                Stream.concat(columns.stream(), Stream.of(step)).toList());
    }

    /** Returns the column names, separated by commas, for use in a query. */
    public String names() {
        return each(columns, "%s");
    }

    private static <T> String each(List<Column<T>> columns, String form) {
        return columns.stream().map(it -> form.formatted(it.name(), it.type())).collect(joining(", "));
    }

    /**
     * Returns the rows with these keys and locks them until the transaction ends. Rows are locked in key order to avoid
     * deadlocks. If there are no keys, no query is run.
     */
    public List<T> lock(Connection transaction, Collection<UUID> keys) throws SQLException {
        return deferLock(transaction, keys).get();
    }

    /** Like {@link #lock}, but the query may be sent together with the next one; see {@link Sql#deferSelect}. */
    public Sql.Deferred<List<T>> deferLock(Connection transaction, Collection<UUID> keys) throws SQLException {
        return switch (keys.size()) {
            case 0 -> List::of;
            case 1 ->
                Sql.deferSelect(transaction, lock.one(), reader, keys.iterator().next());
            default -> Sql.deferSelect(transaction, lock.many(), reader, Sql.ids(keys));
        };
    }

    /**
     * Returns the rows that match a condition.
     *
     * @param condition the SQL after {@code where}, with {@code ?} for each parameter
     */
    public List<T> select(Connection connection, String condition, Object... parameters) throws SQLException {
        return Sql.select(connection, select + condition, reader, parameters);
    }

    /**
     * Returns the rows that match a condition, using a connection from the data source.
     *
     * @param condition the SQL after {@code where}, with {@code ?} for each parameter
     */
    public List<T> select(DataSource database, String condition, Object... parameters) throws SQLException {
        return Sql.select(database, select + condition, reader, parameters);
    }

    /** Returns the trace contexts that a table {@link #withSteps} has stored, by key. Rows without one are omitted. */
    public Map<UUID, String> steps(Connection connection, Collection<UUID> keys) throws SQLException {
        String key = columns.getFirst().name();
        return Sql.select(
                        connection,
                        "select %1$s, step from %2$s where %1$s = any(?) and step is not null".formatted(key, name),
                        row -> Map.entry(row.id(key), row.text("step")),
                        Sql.array("uuid", keys, it -> it))
                .stream()
                .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /**
     * Inserts the new rows with one statement and updates the changed rows with another. Inserting a key that already
     * exists fails with a unique violation. A change is skipped if its new state is null or equals the previous state;
     * rows are never deleted. Both statements are {@linkplain Sql#defer deferred}.
     */
    public void save(Connection transaction, Collection<Change<T>> changes) throws SQLException {
        var changed = changes.stream()
                .filter(it -> it.after() != null && !it.after().equals(it.before()))
                .toList();
        write(
                transaction,
                insert,
                written,
                changed.stream().filter(it -> it.before() == null).toList());
        write(
                transaction,
                update,
                updated,
                changed.stream().filter(it -> it.before() != null).toList());
    }

    private void write(Connection transaction, Variants sql, List<Column<T>> columns, List<Change<T>> rows)
            throws SQLException {
        if (rows.size() == 1) {
            var values = columns.stream().map(it -> text(it.value().apply(rows.getFirst())));
            Sql.defer(transaction, sql.one(), values.toArray());
        } else if (!rows.isEmpty()) {
            var arrays = columns.stream().map(it -> Sql.array(it.type(), rows, it.value()));
            Sql.defer(transaction, sql.many(), arrays.toArray());
        }
    }

    /** The same text that the driver sends for an element of an array. */
    private static Sql.Text text(@Nullable Object value) {
        return new Sql.Text(
                value instanceof byte[] bytes
                        ? "\\x" + HexFormat.of().formatHex(bytes)
                        : Objects.toString(value, null));
    }
}
