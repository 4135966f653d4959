package dev.warren.orders.placing;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.InvalidFieldException;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.PaymentMethod;
import dev.warren.events.TaxRate;
import dev.warren.events.UserId;
import dev.warren.orders.placing.Countries.Country;
import dev.warren.orders.saga.Purchase;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpStatus;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /orders}.
 *
 * @param userId the id of a registered user, as returned by {@code POST /users}; the example's id is made up
 * @param paymentMethod the payment provider's token, such as the ID of a Stripe ConfirmationToken or PaymentMethod;
 *     required unless the total is zero
 * @param deliveryCountry the destination country as an ISO 3166-1 alpha-2 code; {@code ZZ} (unknown) if omitted
 * @param returnUrl the page to which the customer returns after authenticating the payment. It must be allowed by
 *     {@code orders.return-urls}, and it must not contain personal data; the shop's default if omitted
 * @param reference your own cart or order number. It need not be unique, and it must not contain personal data
 */
@Introspected
public record OrderRequest(
        @NotNull(message = PRESENT) UserId userId,

        @NotNull(message = PRESENT) @ArraySchema(minItems = 1, maxItems = OrderRequest.MOST_ITEMS)
        List<@NotNull(message = PRESENT) @Valid Item> items,

        @Nullable @Pattern(regexp = "[A-Za-z0-9_]{1,64}", message = "must be 1 to 64 of A-Z, a-z, 0-9 and _")
        String paymentMethod,

        @Nullable @Country @Schema(pattern = "^(" + Countries.CODES + ")$")
        String deliveryCountry,

        @Nullable String returnUrl,

        @Nullable @Pattern(regexp = ApprovalEvent.REFERENCE, message = REFERENCE_RULE)
        String reference) {

    public static final String SKU = "(?s)(?=.{1,64}\\z)[^\\p{Cc}\\p{Cs}]*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*";
    public static final String SKU_RULE = "must be 1 to 64 characters, not blank, without control characters";
    public static final String REFERENCE_RULE = "must be 1 to 64 printable ASCII characters";
    public static final String PRESENT = "must be present";
    static final int MOST_ITEMS = 100;

    /**
     * @param unitPrice the price of one unit, which may be zero. If there is a price list, and always with a
     *     customer's token, this is only the price that the customer expects, and it may be omitted
     * @param taxRate the share of the price that is tax, for information only; 0 if omitted. A customer's token
     *     cannot set it
     * @param overridePrice whether {@code unitPrice} applies instead of the price list. It needs an operator's token,
     *     and is an unknown field unless {@code orders.price-overrides} is true
     */
    @Introspected
    public record Item(
            @NotNull(message = PRESENT) @Pattern(regexp = SKU, message = SKU_RULE)
            String sku,

            @NotNull(message = PRESENT) @Min(1) @Max(10_000) Integer quantity,
            @Nullable Money unitPrice,
            @Nullable TaxRate taxRate,
            @Nullable Boolean overridePrice) {

        boolean overridesList() {
            return Boolean.TRUE.equals(overridePrice);
        }

        OrderItem toOrderItem() {
            return new OrderItem(
                    sku, quantity, Objects.requireNonNull(unitPrice), taxRate == null ? TaxRate.ZERO : taxRate);
        }
    }

    void requireSomeItems() {
        if (items.isEmpty() || items.size() > MOST_ITEMS) {
            throw ProblemException.invalid(
                    "items", items.size(), "must be between 1 and %s but were %s".formatted(MOST_ITEMS, items.size()));
        }
    }

    /** Returns a copy in which each item has the price for its index. */
    OrderRequest priced(IntFunction<Money> price) {
        var priced = IntStream.range(0, items.size())
                .mapToObj(i -> new Item(
                        items.get(i).sku(),
                        items.get(i).quantity(),
                        price.apply(i),
                        items.get(i).taxRate(),
                        items.get(i).overridePrice()))
                .toList();
        return new OrderRequest(userId, priced, paymentMethod, deliveryCountry, returnUrl, reference);
    }

    /** Whether every item has a price of zero. */
    boolean isFree() {
        return items.stream()
                .allMatch(it -> it.unitPrice() != null && it.unitPrice().isZero());
    }

    /** @throws ProblemException 400 if the item has no price */
    Money price(int item) {
        return required("items[%s].unitPrice".formatted(item), items.get(item).unitPrice());
    }

    private static <T> T required(String field, @Nullable T value) {
        if (value == null) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, Codes.MISSING_FIELD, field + " " + PRESENT)
                    .at(field, null);
        }
        return value;
    }

    /**
     * Converts a priced request whose fields are each valid.
     *
     * @throws ProblemException 400 if the combination of the fields is invalid
     */
    Purchase toPurchase(OrderId id, @Nullable String idempotencyKey) {
        var currency = price(0).getCurrencyUnit();
        for (int i = 0; i < items.size(); i++) {
            Money price = price(i);
            if (price.isNegative()) {
                throw ProblemException.invalid(
                        "items[%s].unitPrice.amount".formatted(i),
                        price.getAmount().toPlainString(),
                        "must not be negative but was " + price);
            }
            if (!price.getCurrencyUnit().equals(currency)) {
                throw ProblemException.invalid(
                        "items[%s].unitPrice.currency".formatted(i),
                        price.getCurrencyUnit().getCode(),
                        "must be %s as in items[0] but was %s; all items of an order must have the same currency"
                                .formatted(currency, price.getCurrencyUnit()));
            }
        }
        String country = deliveryCountry == null ? OrderPlaced.UNKNOWN_COUNTRY : deliveryCountry;
        var ordered = items.stream().map(Item::toOrderItem).toList();
        if (isFree()) {
            return new Purchase(
                    new FreeOrderConfirmed(id, userId, ordered, OrderItem.total(ordered), country),
                    idempotencyKey,
                    reference);
        }
        var method =
                PaymentMethod.spelled(required("paymentMethod", paymentMethod)).returningTo(returnUrl);
        try {
            var placed = new OrderPlaced(id, userId, ordered, OrderItem.total(ordered), method, country);
            return new Purchase(placed, idempotencyKey, reference);
        } catch (InvalidFieldException e) {
            // Everything but the total has been validated.
            throw ProblemException.invalid(
                    e.field(), OrderItem.total(ordered).getAmount().toPlainString(), e.reason());
        }
    }
}
