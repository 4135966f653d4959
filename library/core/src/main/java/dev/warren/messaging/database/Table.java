package dev.warren.messaging.database;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.messaging.States.Change;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apiguardian.api.API;

/**
 * A table whose rows are written many at a time, with one statement whatever their number. Every method blocks on the database. Immutable.
 *
 * <pre>{@code
 * static final Table<Points> POINTS = new Table<>(
 *         "points",
 *         row -> new Points(row.id("user_id"), row.number("points")),
 *         fixed("user_id", "uuid", Points::user),
 *         column("points", "bigint", Points::points));
 * }</pre>
 */
@API(status = STABLE)
public final class Table<T> {

    /** Made by {@link #column} and {@link #fixed}. */
    public record Column<T>(String name, String type, boolean isFixed, Function<Change<T>, ?> value) {}

    private final String name;
    private final Sql.Reader<T> reader;
    private final List<Column<T>> columns;
    private final List<Column<T>> written;
    private final List<Column<T>> updated;
    private final String select;
    private final String lock;
    private final String insert;
    private final String update;

    /** @param columns the first is the primary key */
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
        this.lock = "%1$s = any(?) order by %1$s for update".formatted(key);
        // In the order of the keys: two instances that insert the same rows meet at the first and not crosswise.
        this.insert = "insert into %s (%s) select * from unnest(%s) order by 1"
                .formatted(name, each(written, "%s"), each(written, "?::%2$s[]"));
        this.update = "update %1$s set %2$s from unnest(%3$s) as new (%4$s) where %1$s.%5$s = new.%5$s"
                .formatted(
                        name,
                        each(updated.subList(1, updated.size()), "%1$s = new.%1$s"),
                        each(updated, "?::%2$s[]"),
                        each(updated, "%s"),
                        key);
    }

    /** @param value what the column holds, or null */
    public static <T> Column<T> column(String name, String type, Function<T, ?> value) {
        return new Column<>(name, type, false, change -> value.apply(change.after()));
    }

    /** Written once, with the row: as {@link #column}, of what never changes. */
    public static <T> Column<T> fixed(String name, String type, Function<T, ?> value) {
        return new Column<>(name, type, true, change -> value.apply(change.after()));
    }

    /** The same table with a column {@code step}, a text, which holds the step of the last change. */
    public Table<T> withSteps() {
        var step = new Column<T>("step", "text", false, Change::step);
        return new Table<>(
                name,
                reader,
                columns,
                Stream.concat(columns.stream(), Stream.of(step)).toList());
    }

    public String names() {
        return each(columns, "%s");
    }

    private static <T> String each(List<Column<T>> columns, String form) {
        return columns.stream().map(it -> form.formatted(it.name(), it.type())).collect(joining(", "));
    }

    /** The rows with these keys, locked in the order of the keys as everybody does it; without a key nothing is asked. */
    public List<T> lock(Connection transaction, Collection<UUID> keys) throws SQLException {
        return keys.isEmpty() ? List.of() : select(transaction, lock, Sql.array("uuid", keys, it -> it));
    }

    /** @param condition what follows {@code where} */
    public List<T> select(Connection connection, String condition, Object... parameters) throws SQLException {
        return Sql.select(connection, select + condition, reader, parameters);
    }

    /** @param condition what follows {@code where} */
    public List<T> select(DataSource database, String condition, Object... parameters) throws SQLException {
        return Sql.select(database, select + condition, reader, parameters);
    }

    /** The steps of rows {@link #withSteps}, by key; a row whose step is not known is left out. */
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
     * Writes the new rows with one statement and those that have changed with another. New ones are inserted plainly: one that is there
     * already is a unique violation. What is null afterwards was never there.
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

    private void write(Connection transaction, String sql, List<Column<T>> columns, List<Change<T>> rows)
            throws SQLException {
        if (!rows.isEmpty()) {
            Sql.update(
                    transaction,
                    sql,
                    columns.stream()
                            .map(it -> Sql.array(it.type(), rows, it.value()))
                            .toArray());
        }
    }
}
