package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Identifies an order. Ordered as its text, which is also PostgreSQL's order of {@code uuid}. */
@API(status = STABLE)
public record OrderId(UUID value) implements Comparable<OrderId> {

    public OrderId {
        Checks.present("value", value);
    }

    /** @throws InvalidFieldException if the text is no UUID in its canonical form: 36 characters, lower case */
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
