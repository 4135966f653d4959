package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A request to order-service for the tax of these orders, by rate. If the orders have so many rates and returns that the
 * reply would exceed about 1 MB, the request fails with {@code BAD_REQUEST}. A request for one order never does.
 *
 * @since 0.1.0
 */
public record OrderTaxes(List<UUID> orderIds) {

    public static final int MOST_ORDERS = 200;

    public OrderTaxes {
        orderIds = Checks.list("orderIds", orderIds, 1, MOST_ORDERS);
    }

    /** The reply. It leaves out unknown orders. */
    public record Found(List<OfOrder> orders) {

        public Found {
            orders = Checks.list("orders", orders, 0, MOST_ORDERS);
        }
    }

    /**
     * The tax of one order.
     *
     * @param taxes as {@link OrderLines#taxes} returns them
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record OfOrder(
            UUID orderId,
            @Nullable String reference,
            String deliveryCountry,
            List<TaxAmount> taxes,
            List<OfReturn> returns) {

        public OfOrder {
            Checks.present("orderId", orderId);
            Checks.reference(reference);
            Checks.country("deliveryCountry", deliveryCountry);
            taxes = List.copyOf(Checks.present("taxes", taxes));
            returns = List.copyOf(Checks.present("returns", returns));
            for (OfReturn it : returns) {
                Checks.list("returns[].gross", it.gross(), taxes.size() + 1, taxes.size() + 1);
                Checks.list("returns[].tax", it.tax(), taxes.size(), taxes.size());
            }
        }
    }

    /**
     * What the units of one return were paid.
     *
     * @param gross one amount for each row of the order's taxes, and a last one for the lines without a row
     * @param tax the part of {@code gross} that is tax, for each row of the order's taxes
     */
    public record OfReturn(int number, List<Money> gross, List<Money> tax) {

        public OfReturn {
            Checks.atLeast("number", number, 1);
            gross = List.copyOf(Checks.present("gross", gross));
            gross.forEach(amount -> Checks.notNegative("gross", amount));
            tax = List.copyOf(Checks.present("tax", tax));
            tax.forEach(amount -> Checks.notNegative("tax", amount));
        }
    }
}
