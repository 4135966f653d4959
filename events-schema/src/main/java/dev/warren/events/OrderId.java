package dev.warren.events;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ID of an order. IDs sort by their string form, as PostgreSQL sorts {@code uuid} values.
 *
 * @since 0.1.0
 */
public record OrderId(UUID value) implements Comparable<OrderId> {

    public OrderId {
        Checks.present("value", value);
    }

    /**
     * Parses an ID from its string form.
     *
     * @throws InvalidFieldException if the text is not a lowercase UUID of 36 characters
     */
    public static OrderId parse(@Nullable String text) {
        return new OrderId(Uuids.parse("OrderId", text));
    }

    @Override
    public int compareTo(OrderId other) {
        return Uuids.compare(value, other.value);
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
