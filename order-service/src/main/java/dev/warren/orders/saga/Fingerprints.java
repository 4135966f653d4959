package dev.warren.orders.saga;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.warren.events.Tracking;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Hashes what a request asks for, to tell its repetition from another request with the same key. The hashes are stored,
 * so the formulas must never change. They omit the version, because a client may read the order again before a retry.
 */
final class Fingerprints {

    private Fingerprints() {}

    static UUID of(Ship command) {
        Tracking tracking = command.tracking();
        return hash(text(items(command.items()))
                + text(tracking.carrier())
                + text(tracking.trackingNumber())
                + text(tracking.trackingUrl()));
    }

    static UUID of(ReturnItems command) {
        String refund = command.refund() == null ? "" : text(command.refund());
        return hash(text(items(command.items())) + text(command.restock()) + text(command.shipped()) + refund);
    }

    private static @Nullable String items(@Nullable List<Units> items) {
        return items == null
                ? null
                : items.stream()
                        .map(it -> text(it.line()) + text(it.sku()) + text(it.quantity()))
                        .sorted()
                        .collect(joining());
    }

    /** The length keeps a text from being mistaken for the start of the next field. */
    private static String text(@Nullable Object value) {
        return value == null ? "-" : value.toString().length() + ":" + value;
    }

    private static UUID hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
    }
}
