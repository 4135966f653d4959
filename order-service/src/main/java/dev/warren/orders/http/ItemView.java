package dev.warren.orders.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.warren.events.ExactRate;
import dev.warren.events.OrderLine;
import dev.warren.orders.saga.LineCount;
import io.micronaut.core.annotation.Introspected;
import java.util.Objects;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * One line of goods.
 *
 * @param line the number of the line, from 1
 * @param name omitted if it is unknown
 * @param unitPrice the price of one unit, before the discount
 * @param taxRate the rate of the tax that the price includes; 0 if it is unknown
 * @param discount for the whole line, including its share of the order's discount; omitted if there is none
 * @param amount the price of all units, less the discount
 * @param shipped how many units were shipped, including those that were returned later
 * @param cancelled how many units were cancelled singly, before they were shipped
 * @param returned how many of the shipped units were returned
 */
@Introspected
@JsonInclude(JsonInclude.Include.NON_NULL)
record ItemView(
        int line,
        String sku,
        @Nullable String name,
        int quantity,
        Money unitPrice,
        ExactRate taxRate,
        @Nullable Money discount,
        Money amount,
        int shipped,
        int cancelled,
        int returned) {

    static ItemView of(int number, OrderLine line, LineCount count) {
        return new ItemView(
                number,
                Objects.requireNonNull(line.sku()),
                line.name(),
                line.quantity(),
                line.unitPrice(),
                Objects.requireNonNullElse(line.taxRate(), ExactRate.ZERO),
                line.discount(),
                line.amount(),
                count.shipped(),
                count.cancelled(),
                count.returned());
    }
}
