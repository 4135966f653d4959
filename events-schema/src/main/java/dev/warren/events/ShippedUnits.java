package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The units of one line that are in a shipment.
 *
 * @param line the number of the order's line, from 1
 * @since 0.1.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ShippedUnits(int line, String sku, @Nullable String name, int quantity) {

    public ShippedUnits {
        Checks.line("line", line);
        Checks.text("sku", sku, 64);
        Checks.optionalText("name", name, 200);
        Checks.quantity(quantity);
    }
}
