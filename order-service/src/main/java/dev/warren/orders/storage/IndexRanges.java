package dev.warren.orders.storage;

import static java.util.stream.Collectors.joining;

import dev.warren.messaging.database.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Ranges of an index whose last column is the order's id. Each range has one value in each of the other columns.
 *
 * <p>With conditions such as {@code user_id = ?}, PostgreSQL guesses how soon another index leads to enough matches, and
 * reads the whole table or all of a customer's orders if it is wrong. So the query only asks for the entries before a
 * position in the index, which no other plan can serve. Those that belong to another range are dropped afterwards.
 *
 * @param columns the index's columns or expressions before the id
 * @param types their SQL types
 * @param keys the values of these columns in each range
 */
record IndexRanges(List<String> columns, List<String> types, List<List<Object>> keys) {
    static final IndexRanges WHOLE = new IndexRanges(List.of(), List.of(), List.of(List.of()));

    private static final String NEWEST = """
            id = any(array(
                select found.id from unnest(%1$s) as wanted (%2$s), lateral (
                    select %3$s, id from orders
                    where %4$s >= key0 and (%3$s, id) < (%2$s, ?) and (%5$s)
                    order by %6$s, id desc limit %7$s) as found (%2$s, id)
                where (%8$s) = (%9$s) and found.id >= ?
                order by found.id desc limit %7$s))""";

    /** Divides each range by the values of the index's next column. */
    IndexRanges by(String column, String type, List<?> values) {
        return by(
                List.of(column),
                List.of(type),
                values.stream().map(List::<Object>of).toList());
    }

    IndexRanges by(List<String> nextColumns, List<String> nextTypes, List<List<Object>> values) {
        return new IndexRanges(
                concat(columns, nextColumns),
                concat(types, nextTypes),
                keys.stream()
                        .flatMap(key -> values.stream().map(it -> concat(key, it)))
                        .toList());
    }

    /** Selects the newest orders in these ranges that have the filter's ids and meet the condition. */
    Condition newest(OrderFilter ids, Condition condition, int limit) {
        var values = new ArrayList<Object>();
        for (int i = 0; i < columns.size(); i++) {
            int column = i;
            values.add(Sql.array(types.get(column), keys, it -> it.get(column)));
        }
        values.add(ids.end);
        values.addAll(condition.values());
        values.add(ids.first);
        return new Condition(
                NEWEST.formatted(
                        each(i -> "?::" + types.get(i) + "[]"),
                        each(i -> "key" + i),
                        each(columns::get),
                        columns.getFirst(),
                        condition.sql(),
                        each(i -> columns.get(i) + " desc"),
                        limit,
                        each(i -> "found.key" + i),
                        each(i -> "wanted.key" + i)),
                values);
    }

    private String each(Function<Integer, String> text) {
        return IntStream.range(0, columns.size()).boxed().map(text).collect(joining(", "));
    }

    private static <T> List<T> concat(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }
}
