package dev.warren.notifications.domain;

import dev.warren.events.OrderItem;
import dev.warren.events.OrderLine;
import dev.warren.events.ShippedUnits;
import dev.warren.events.Tracking;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The optional facts of an email. They are stored as JSON, so the names of the components must not change.
 *
 * @param lines the exact lines of a confirmation; null if its items say the same
 * @param reference the shop's own number for the order
 * @param addressId identifies the delivery address, which only user-service stores
 */
public record Details(
        @Nullable List<OrderLine> lines,
        @Nullable String reference,
        @Nullable String locale,
        @Nullable UUID addressId,
        @Nullable Shipment shipment) {

    public static final Details NONE = of(null, null);

    /** A line without its SKU and name. */
    private static final int LINE_BYTES = 80;

    /** @param corrected whether the tracking replaces that of an earlier email */
    public record Shipment(int number, List<ShippedUnits> items, Tracking tracking, boolean corrected) {}

    public Details {
        // A kind of a later release can be neither stored nor named. The items have the same total.
        if (lines != null && lines.stream().anyMatch(it -> it.kind() == OrderLine.Kind.UNRECOGNIZED)) {
            lines = null;
        }
    }

    /** Estimates the stored size of an email with these details and items. */
    public long bytes(List<OrderItem> items) {
        return items.stream().mapToLong(it -> bytes(it.sku(), null)).sum()
                + (lines == null
                        ? 0
                        : lines.stream()
                                .mapToLong(it -> bytes(it.sku(), it.name()))
                                .sum())
                + (shipment == null
                        ? 0
                        : shipment.items().stream()
                                .mapToLong(it -> bytes(it.sku(), null))
                                .sum());
    }

    private static long bytes(@Nullable String sku, @Nullable String name) {
        String text = Objects.toString(sku, "") + Objects.toString(name, "");
        return LINE_BYTES + text.getBytes(StandardCharsets.UTF_8).length;
    }

    Details withoutAddress() {
        return new Details(lines, reference, locale, null, shipment);
    }

    static Details of(@Nullable String reference, @Nullable String locale) {
        return new Details(null, reference, locale, null, null);
    }
}
