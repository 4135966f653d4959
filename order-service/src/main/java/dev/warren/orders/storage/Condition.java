package dev.warren.orders.storage;

import java.util.List;
import java.util.stream.Stream;

/** A condition on the table {@code orders} in SQL, with the values of its parameters. */
public record Condition(String sql, List<?> values) {
    static final Condition ANY = of("true");

    public static Condition of(String sql, Object... values) {
        return new Condition(sql, List.of(values));
    }

    public Condition and(Condition other) {
        return new Condition(
                "(%s) and (%s)".formatted(sql, other.sql),
                Stream.concat(values.stream(), other.values.stream()).toList());
    }
}
