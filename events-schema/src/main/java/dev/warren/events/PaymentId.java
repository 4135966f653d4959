package dev.warren.events;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ID of a payment. IDs sort by their string form, as PostgreSQL sorts {@code uuid} values.
 *
 * @since 0.1.0
 */
public record PaymentId(UUID value) implements Comparable<PaymentId> {

    public PaymentId {
        Checks.present("value", value);
    }

    /**
     * Parses an ID from its string form.
     *
     * @throws InvalidFieldException if the text is not a lowercase UUID of 36 characters
     */
    public static PaymentId parse(@Nullable String text) {
        return new PaymentId(Uuids.parse("PaymentId", text));
    }

    @Override
    public int compareTo(PaymentId other) {
        return Uuids.compare(value, other.value);
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
