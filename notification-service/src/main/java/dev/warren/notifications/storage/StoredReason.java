package dev.warren.notifications.storage;

import dev.warren.events.CancellationReason;
import dev.warren.messaging.database.Row;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The columns {@code cancellation_reason} and {@code exact_reason}. An instance of format 13 fails on an unknown value in
 * the first, so that has the nearest reason it knows, which renders the same email.
 */
final class StoredReason {

    private StoredReason() {}

    static @Nullable CancellationReason nearest(@Nullable CancellationReason reason) {
        return switch (reason) {
            case null -> null;
            case BY_STAFF, APPROVAL_REFUSED, APPROVAL_TIMEOUT, UNRECOGNIZED -> CancellationReason.BY_CUSTOMER;
            case PAYMENT_ABANDONED -> CancellationReason.PAYMENT_TIMEOUT;
            case UNKNOWN_USER,
                    INSUFFICIENT_CREDIT,
                    CURRENCY_MISMATCH,
                    CREDIT_TIMEOUT,
                    PAYMENT_TIMEOUT,
                    PAYMENT_DECLINED,
                    BY_CUSTOMER -> reason;
        };
    }

    static @Nullable CancellationReason read(Row row) throws SQLException {
        String nearest = row.text("cancellation_reason");
        if (nearest == null) {
            return null;
        }
        String name = Objects.requireNonNullElse(row.text("exact_reason"), nearest);
        // During a rolling upgrade, a later release may have stored a reason of its own.
        return Arrays.stream(CancellationReason.values())
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElse(CancellationReason.UNRECOGNIZED);
    }
}
