package dev.warren.orders.placing;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderId;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import io.micronaut.http.HttpStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prices that the shop's backend sets, under {@code orders}.
 *
 * @param priceOverrides whether an operator may order an item with {@code overridePrice}, so that its {@code unitPrice}
 *     applies instead of the price list. Leave it off if your backend forwards a browser's items
 */
@ConfigurationProperties("orders")
record PriceOverrides(@Bindable(defaultValue = "false") boolean priceOverrides) {

    private static final Logger log = LoggerFactory.getLogger(PriceOverrides.class);

    /** @throws ProblemException 400 if the field is not enabled or lacks its price, and 403 if there is no operator */
    void requireAllowed(OrderRequest request, @Nullable String operator) {
        for (int i = 0; i < request.items().size(); i++) {
            OrderRequest.Item item = request.items().get(i);
            if (item.overridePrice() != null && !priceOverrides) {
                throw problem(
                        HttpStatus.BAD_REQUEST,
                        Codes.UNKNOWN_FIELD,
                        i,
                        item,
                        "is not a field of this request, because orders.price-overrides is false");
            }
            if (item.overridesList()) {
                if (operator == null) {
                    throw problem(
                            HttpStatus.FORBIDDEN,
                            "FORBIDDEN",
                            i,
                            item,
                            "needs an operator's token in a secured shop. Omit it to order at the list's price");
                }
                item.requirePrice(i);
            }
        }
    }

    private static ProblemException problem(
            HttpStatus status, String code, int index, OrderRequest.Item item, String reason) {
        String field = "items[%s].overridePrice".formatted(index);
        return new ProblemException(status, code, field + " " + reason).at(field, item.overridePrice());
    }

    static void logAuthor(OrderRequest request, @Nullable String operator, OrderId order) {
        for (int i = 0; i < request.items().size(); i++) {
            if (request.items().get(i).overridesList()) {
                log.info(
                        "Staff action by {}: the price {} of items[{}] for order {}",
                        operator,
                        request.items().get(i).unitPrice(),
                        i,
                        order);
            }
        }
    }
}
