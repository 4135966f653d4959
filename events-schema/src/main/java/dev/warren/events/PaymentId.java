package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Identifies a payment. Ordered as its text, which is also PostgreSQL's order of {@code uuid}. */
@API(status = STABLE)
public record PaymentId(UUID value) implements Comparable<PaymentId> {

    public PaymentId {
        Checks.present("value", value);
    }

    /** @throws InvalidFieldException if the text is no UUID in its canonical form: 36 characters, lower case */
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
