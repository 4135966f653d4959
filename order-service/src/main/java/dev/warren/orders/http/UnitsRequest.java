package dev.warren.orders.http;

import static dev.warren.orders.placing.OrderRequest.PRESENT;

import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderLines;
import dev.warren.orders.placing.OrderRequest;
import dev.warren.orders.saga.OrderInput.Units;
import io.micronaut.core.annotation.Introspected;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some units of one line of the order. Send either {@code line} or {@code sku}.
 *
 * @param line the number of the line, as the order shows it
 * @param sku the SKU of the line, if no other line has it
 */
@Introspected
record UnitsRequest(
        @Nullable @Min(1) @Max(OrderLines.MOST_LINES) Integer line,

        @Nullable @Pattern(regexp = OrderRequest.SKU, message = OrderRequest.SKU_RULE)
        String sku,

        @NotNull(message = PRESENT) @Min(1) @Max(10_000) Integer quantity) {

    /** @throws ProblemException 400 if an entry does not name its line in one way */
    static List<Units> toUnits(List<UnitsRequest> items) {
        var units = new ArrayList<Units>();
        for (UnitsRequest it : items) {
            if ((it.line == null) == (it.sku == null)) {
                throw ProblemException.invalid(
                        "items[" + units.size() + "]",
                        null,
                        "must have either line or sku but had " + (it.line == null ? "neither" : "both"));
            }
            units.add(new Units(it.line, it.sku, it.quantity));
        }
        return units;
    }
}
