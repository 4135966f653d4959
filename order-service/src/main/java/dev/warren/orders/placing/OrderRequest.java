package dev.warren.orders.placing;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.ExactRate;
import dev.warren.events.InvalidFieldException;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderEvent.Placement;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.PaymentMethod;
import dev.warren.events.UserId;
import dev.warren.orders.placing.Countries.Country;
import dev.warren.orders.saga.Purchase;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpStatus;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The body of {@code POST /orders}.
 *
 * @param userId the id of a registered user, as returned by {@code POST /users}; the example's id is made up
 * @param paymentMethod the payment provider's token, such as the ID of a Stripe ConfirmationToken or PaymentMethod;
 *     required unless the total is zero
 * @param deliveryCountry the destination country as an ISO 3166-1 alpha-2 code. If omitted, it is the country of the
 *     address, or else {@code ZZ} (unknown)
 * @param returnUrl the page to which the customer returns after authenticating the payment. It must be allowed by
 *     {@code orders.return-urls}, and it must not contain personal data; the shop's default if omitted
 * @param reference your own cart or order number. It need not be unique, and it must not contain personal data
 * @param locale the customer's language for emails, such as {@code de} or {@code de-DE}, in any case and
 *     also with underscores; the shop's if omitted
 * @param charges shipping, fees and added tax. They are numbered after the items, and there can be 100 lines in all.
 *     A customer's token cannot set them
 * @param discounts an order with a discount can have 50 lines. A customer's token cannot set them
 */
@Introspected
public record OrderRequest(
        @NotNull(message = PRESENT) UserId userId,

        @NotNull(message = PRESENT) @Size(min = 1, max = OrderLines.MOST_LINES)
        List<@NotNull(message = PRESENT) @Valid Item> items,

        @Nullable @Pattern(regexp = "[A-Za-z0-9_]{1,64}", message = "must be 1 to 64 of A-Z, a-z, 0-9 and _")
        String paymentMethod,

        @Nullable @Country @Schema(pattern = "^(" + Countries.CODES + ")$")
        String deliveryCountry,

        @Nullable @Size(max = 2000, message = "must be at most 2000 characters")
        String returnUrl,

        @Nullable @Pattern(regexp = ApprovalEvent.REFERENCE, message = REFERENCE_RULE)
        String reference,

        @Nullable @Pattern(regexp = LANGUAGE_TAG, message = "must be a language tag such as \"de\" or \"de-DE\"")
        String locale,

        @Nullable @Valid AddressRequest deliveryAddress,

        @Nullable @Size(max = OrderRequest.MOST_CHARGES) List<@NotNull(message = PRESENT) @Valid Charge> charges,

        @Nullable @Size(max = OrderRequest.MOST_DISCOUNTS)
        List<@NotNull(message = PRESENT) @Valid Discount> discounts) {

    public static final String SKU = "(?s)(?=.{1,64}\\z)\\p{Z}*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*";
    public static final String SKU_RULE = "must be 1 to 64 characters, not blank, without control characters";
    public static final String TEXT = "(?s)(?=.{1,200}\\z)\\p{Z}*[^\\p{Cc}\\p{Cs}\\p{Z}][^\\p{Cc}\\p{Cs}]*";
    public static final String TEXT_RULE = "must be 1 to 200 characters, not blank, without control characters";
    public static final String REFERENCE_RULE = "must be 1 to 64 printable ASCII characters";
    public static final String PRESENT = "must be present";
    static final int MOST_CHARGES = 10;

    /** A discounted line can become two items of an event, which holds 100. */
    static final int MOST_DISCOUNTED_LINES = OrderLines.MOST_LINES / 2;

    static final int MOST_DISCOUNTS = MOST_DISCOUNTED_LINES + 1;

    /**
     * @param unitPrice the price of one unit, which may be zero. If there is a price list, and always with a customer's
     *     token, this is only the price that the customer expects, and it may be omitted
     * @param taxRate the rate of the tax that the price includes. If omitted, it is the price list's, or else unknown.
     *     A customer's token cannot set it
     * @param overridePrice whether {@code unitPrice} applies instead of the price list. It needs an operator's token,
     *     and is an unknown field unless {@code orders.price-overrides} is true. The item then needs no price in the
     *     list, but gets the list's name and rate if it has one. An unsecured shop returns 403
     * @param name the name of the article. If omitted, it is the price list's. A customer's token cannot set it
     */
    @Introspected
    public record Item(
            @NotNull(message = PRESENT) @Pattern(regexp = SKU, message = SKU_RULE)
            String sku,

            @NotNull(message = PRESENT) @Min(1) @Max(10_000) Integer quantity,
            @Nullable Money unitPrice,
            @Nullable ExactRate taxRate,
            @Nullable Boolean overridePrice,

            @Nullable @Pattern(regexp = TEXT, message = TEXT_RULE)
            String name) {

        boolean overridesList() {
            return Boolean.TRUE.equals(overridePrice);
        }

        /** The item's own values win. */
        Item completed(Money otherPrice, @Nullable ExactRate otherRate, @Nullable String otherName) {
            return new Item(
                    sku,
                    quantity,
                    unitPrice == null ? otherPrice : unitPrice,
                    taxRate == null ? otherRate : taxRate,
                    overridePrice,
                    name == null ? otherName : name);
        }

        /** @throws ProblemException 400 if the item, which has this index, has no price */
        Money requirePrice(int index) {
            if (unitPrice == null) {
                throw missing("items[%s].unitPrice".formatted(index));
            }
            return unitPrice;
        }
    }

    /**
     * A line that is not goods.
     *
     * @param kind {@code TAX} is a tax that is added to the prices, such as a sales tax
     * @param amount what the line adds to the total, which may be zero
     * @param taxRate the rate that the amount includes, or that a tax adds; unknown if omitted. Shipping and fees
     *     need it if another line includes tax, and {@code "0"} states an exemption
     * @param covers only for a tax: the numbers of the lines on which it is levied, from 1; all items if omitted. The
     *     tax is spread over these lines by their amounts. They must not include tax, and the rates that are added to
     *     one line must sum to less than 1
     */
    @Introspected
    public record Charge(
            @NotNull(message = PRESENT)
            @Pattern(regexp = "SHIPPING|FEE|TAX", message = "must be SHIPPING, FEE or TAX")
            @Schema(allowableValues = {"SHIPPING", "FEE", "TAX"})
            String kind,

            @NotNull(message = PRESENT) Money amount,

            @Nullable @Pattern(regexp = TEXT, message = TEXT_RULE)
            String name,

            @Nullable ExactRate taxRate,

            @Nullable @Size(max = OrderLines.MOST_LINES)
            List<@NotNull(message = PRESENT) @Min(1) @Max(OrderLines.MOST_LINES) Integer> covers) {}

    /**
     * A discount for one line or for the whole order.
     *
     * @param amount more than zero; for a line, it is for all its units together
     * @param line the number of the line, from 1. If omitted, the discount is spread over all items. That happens after
     *     the discounts for lines, in proportion to what remains of each item. Each share is rounded down, and the
     *     remaining cents go to the largest remainders
     */
    @Introspected
    public record Discount(
            @NotNull(message = PRESENT) Money amount,
            @Nullable @Min(1) @Max(OrderLines.MOST_LINES) Integer line) {}

    /** The form of {@link OrderEvent#LOCALE} as people and POSIX write it. */
    private static final String LANGUAGE_TAG = "[A-Za-z]{2,3}([-_][A-Za-z]{4})?([-_]([A-Za-z]{2}|[0-9]{3}))?";

    /** Returns the locale as events have it. A tag in that form is kept, because the JDK replaces outdated codes. */
    @Nullable
    String languageTag() {
        return locale == null || locale.matches(OrderEvent.LOCALE)
                ? locale
                : Locale.forLanguageTag(locale.replace('_', '-')).toLanguageTag();
    }

    List<Charge> allCharges() {
        return Objects.requireNonNullElse(charges, List.of());
    }

    List<Discount> allDiscounts() {
        return Objects.requireNonNullElse(discounts, List.of());
    }

    /** @throws ProblemException 400 if the items and charges together are too many */
    void requireWithinLimits() {
        int lines = items.size() + allCharges().size();
        int most = allDiscounts().isEmpty() ? OrderLines.MOST_LINES : MOST_DISCOUNTED_LINES;
        if (lines > most) {
            throw ProblemException.invalid(
                    "items",
                    lines,
                    "and charges together must be at most %s%s but were %s. Split the order"
                            .formatted(most, allDiscounts().isEmpty() ? "" : " in an order with a discount", lines));
        }
    }

    /**
     * Converts a request whose fields are each valid. The result has no address yet.
     *
     * @param priced the items, completed from the price list or from an earlier order
     * @throws ProblemException 400 if the combination of the fields is invalid
     */
    Purchase toPurchase(OrderId id, @Nullable String idempotencyKey, List<Item> priced) {
        List<OrderLine> lines = LineBuilder.build(priced, allCharges(), allDiscounts());
        return new Purchase(placement(id, lines), idempotencyKey, reference, lines, languageTag(), null);
    }

    private Placement placement(OrderId id, List<OrderLine> lines) {
        List<OrderItem> ordered = OrderLines.items(lines);
        Money total = OrderLines.total(lines);
        if (total.isZero()) {
            return new FreeOrderConfirmed(id, userId, ordered, total, country());
        }
        if (paymentMethod == null) {
            throw missing("paymentMethod");
        }
        var method = PaymentMethod.spelled(paymentMethod).returningTo(returnUrl);
        try {
            return new OrderPlaced(id, userId, ordered, total, method, country());
        } catch (InvalidFieldException e) {
            // Everything but the total has been validated.
            throw ProblemException.invalid(e.field(), total.getAmount().toPlainString(), e.reason());
        }
    }

    private String country() {
        if (deliveryAddress == null) {
            return Objects.requireNonNullElse(deliveryCountry, OrderPlaced.UNKNOWN_COUNTRY);
        }
        if (deliveryCountry != null && !deliveryCountry.equals(deliveryAddress.country())) {
            throw ProblemException.invalid(
                    "deliveryCountry",
                    deliveryCountry,
                    "must be %s, as in deliveryAddress, but was %s. Omit it"
                            .formatted(deliveryAddress.country(), deliveryCountry));
        }
        return deliveryAddress.country();
    }

    private static ProblemException missing(String field) {
        return new ProblemException(HttpStatus.BAD_REQUEST, Codes.MISSING_FIELD, field + " " + PRESENT).at(field, null);
    }
}
