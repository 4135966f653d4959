package dev.warren.events;

import java.util.List;
import org.joda.money.Money;

/**
 * One line of an order. The unit price may be zero.
 *
 * <p>The items of an event add up to its total, so the unit price is after discounts. A line whose amount does not
 * divide by its quantity becomes two items. Shipping, a fee or added tax is an item with the SKU {@code SHIPPING},
 * {@code FEE} or {@code TAX}, except in a request for approval. The rate is zero if it is unknown or needs more than
 * four decimals, and for added tax. {@link OrderLine} has the exact values.
 *
 * @param sku the shop's identifier of the product, 1 to 64 characters
 * @param quantity the number of units, from 1 to 10,000
 * @param taxRate for information only; it is not used to calculate prices or totals
 * @since 0.1.0
 */
public record OrderItem(String sku, int quantity, Money unitPrice, TaxRate taxRate) {

    public OrderItem {
        Checks.text("sku", sku, 64);
        Checks.quantity(quantity);
        Checks.notNegative("unitPrice", unitPrice);
        Checks.present("taxRate", taxRate);
    }

    /** Creates an item whose tax rate is unknown, represented by {@link TaxRate#ZERO}. */
    public OrderItem(String sku, int quantity, Money unitPrice) {
        this(sku, quantity, unitPrice, TaxRate.ZERO);
    }

    /**
     * Returns the sum of the items' prices, without rounding or overflow.
     *
     * @throws InvalidFieldException if the list is empty, has more than 100 items, or mixes currencies
     */
    public static Money total(List<OrderItem> items) {
        Checks.present("items", items);
        if (items.isEmpty() || items.size() > 100) {
            throw new InvalidFieldException("items", "must be between 1 and 100 but were " + items.size());
        }
        Money sum = Checks.present("items[0]", items.getFirst()).price();
        for (int i = 1; i < items.size(); i++) {
            sum = plus(sum, Checks.present("items[" + i + "]", items.get(i)).price(), i);
        }
        return sum;
    }

    /** Returns the unit price multiplied by the quantity. */
    public Money price() {
        return unitPrice.multipliedBy(quantity);
    }

    private static Money plus(Money sum, Money price, int index) {
        Checks.sameCurrency("items[" + index + "].unitPrice", price, sum);
        return sum.plus(price);
    }
}
