package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The units of one line that were returned or cancelled.
 *
 * @param line the number of the order's line, from 1
 * @param sku null for shipping or a fee
 * @param shipped true if the units were returned, and false if they were cancelled before they were shipped
 * @param amount what was paid for the units, with their share of added tax; it may be zero
 * @since 0.1.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ReturnedUnits(int line, @Nullable String sku, int quantity, boolean shipped, Money amount) {

    public ReturnedUnits {
        Checks.line("line", line);
        Checks.optionalText("sku", sku, 64);
        Checks.quantity(quantity);
        Checks.notNegative("amount", amount);
    }
}
