package dev.warren.events;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * One line of an order's receipt. Its number is its index in the order's lines plus 1, and the goods come first.
 *
 * @param sku present only for goods
 * @param quantity 1 unless the line is goods
 * @param unitPrice before the discount; it includes the tax of the line's own rate
 * @param discount for the whole line, including its share of the order's discount; null if there is none
 * @param taxRate null if it is unknown. That of a {@code TAX} line is the rate that it adds
 * @param covers the numbers of the lines on which a {@code TAX} line is levied; null for the other kinds
 * @since 0.1.0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderLine(
        Kind kind,
        @Nullable String sku,
        @Nullable String name,
        int quantity,
        Money unitPrice,
        @Nullable Money discount,
        @Nullable ExactRate taxRate,
        @Nullable List<Integer> covers) {

    /** What a line is for. */
    public enum Kind {
        GOODS,
        SHIPPING,
        FEE,
        /** A tax that is added to the prices of other lines, such as a sales tax. */
        TAX,
        /** A value that a later release has added. It is read, and never published. */
        UNRECOGNIZED
    }

    public OrderLine {
        Checks.present("kind", kind);
        Checks.optionalText("sku", sku, 64);
        Checks.optionalText("name", name, 200);
        Checks.quantity(quantity);
        Checks.notNegative("unitPrice", unitPrice);
        if (discount != null) {
            checkDiscount(discount, unitPrice.multipliedBy(quantity));
        }
        if (covers != null) {
            covers = Checks.list("covers", covers, 1, OrderLines.MOST_LINES);
            covers.forEach(line -> Checks.line("covers", line));
            Checks.distinct("covers", covers);
        }
        // The rules for a kind of a later release are unknown.
        if (kind != Kind.UNRECOGNIZED) {
            requireOnlyFor(Kind.GOODS, kind, "sku", sku);
            requireOnlyFor(Kind.TAX, kind, "covers", covers);
            if (kind != Kind.GOODS && quantity != 1) {
                throw new InvalidFieldException("quantity", "must be 1 for %s but was %s".formatted(kind, quantity));
            }
        }
    }

    /** Returns the price of all units, less the discount. It is never negative. */
    public Money amount() {
        Money price = unitPrice.multipliedBy(quantity);
        return discount == null ? price : price.minus(discount);
    }

    /**
     * Returns this line with a further discount, which may be zero.
     *
     * @throws InvalidFieldException if the discounts exceed the line's price
     */
    public OrderLine less(Money further) {
        if (further.isZero()) {
            return this;
        }
        Money sum = discount == null ? further : discount.plus(further);
        return new OrderLine(kind, sku, name, quantity, unitPrice, sum, taxRate, covers);
    }

    private static void checkDiscount(Money discount, Money price) {
        Checks.positive("discount", discount);
        Checks.sameCurrency("discount", discount, price);
        if (discount.isGreaterThan(price)) {
            throw new InvalidFieldException(
                    "discount", "must be at most the line's price, %s, but was %s".formatted(price, discount));
        }
    }

    private static void requireOnlyFor(Kind owner, Kind kind, String field, @Nullable Object value) {
        if (kind == owner) {
            Checks.present(field, value);
        } else if (value != null) {
            throw new InvalidFieldException(field, "must be absent for %s but was %s".formatted(kind, value));
        }
    }
}
