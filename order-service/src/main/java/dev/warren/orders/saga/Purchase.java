package dev.warren.orders.saga;

import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderEvent.Placement;
import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.PaymentMethod;
import dev.warren.events.UserId;
import dev.warren.orders.saga.OrderInput.Answer;
import dev.warren.orders.saga.OrderInput.AnswerAboutMoney;
import dev.warren.orders.saga.OrderInput.CreditReleased;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What was ordered, by whom, and how it is paid: fixed from the start.
 *
 * @param placed the order as it is published, so that an order that cannot be published is not accepted
 * @param idempotencyKey under which the user may send the same order again, or null
 * @param reference the shop's own cart or order number, or null
 * @param exactLines null if the items of {@code placed} give the same lines; read {@link #lines()} instead
 * @param locale the customer's language, or null
 * @param addressId the address that the order was placed with, or null; {@link Order#addressId()} is the current one
 * @param byCustomer whether the order is known to have been placed with its customer's own token
 */
public record Purchase(
        Placement placed,
        @Nullable String idempotencyKey,
        @Nullable String reference,
        @Nullable List<OrderLine> exactLines,
        @Nullable String locale,
        @Nullable UUID addressId,
        boolean byCustomer) {

    public Purchase {
        if (exactLines != null) {
            // They are first published with the confirmation, when it is too late to refuse them.
            OrderLines.check(exactLines, placed.total());
            exactLines = exactLines.equals(OrderLines.of(placed.items())) ? null : List.copyOf(exactLines);
        }
    }

    public Purchase(
            Placement placed,
            @Nullable String idempotencyKey,
            @Nullable String reference,
            @Nullable List<OrderLine> exactLines,
            @Nullable String locale,
            @Nullable UUID addressId) {
        this(placed, idempotencyKey, reference, exactLines, locale, addressId, false);
    }

    public Purchase(Placement placed, @Nullable String idempotencyKey, @Nullable String reference) {
        this(placed, idempotencyKey, reference, null, null, null);
    }

    public Purchase(Placement placed, @Nullable String idempotencyKey) {
        this(placed, idempotencyKey, null);
    }

    /** Adds what is known only once the request has passed its checks. */
    public Purchase completed(@Nullable UUID address, boolean isCustomer) {
        return new Purchase(placed, idempotencyKey, reference, exactLines, locale, address, isCustomer);
    }

    public OrderId id() {
        return placed.orderId();
    }

    public UserId userId() {
        return placed.userId();
    }

    public Money total() {
        return placed.total();
    }

    /** Returns the goods, followed by the charges. */
    public List<OrderLine> lines() {
        return exactLines == null ? OrderLines.of(placed.items()) : exactLines;
    }

    /** Returns whether the order has shipping, a fee or added tax. */
    public boolean hasCharges() {
        return exactLines != null && exactLines.getLast().kind() != OrderLine.Kind.GOODS;
    }

    /** The token of a card. */
    public String paymentMethod() {
        return method().token();
    }

    /** A free order has the placeholder {@code none}. */
    public PaymentMethod method() {
        return placed instanceof OrderPlaced it ? it.paymentMethod() : PaymentMethod.card("none");
    }

    /**
     * Identifies the checkout to the payment provider without revealing the key; null without a key. The formula must
     * never change, because the hash is compared with those of earlier payments.
     */
    @Nullable
    String checkoutHash() {
        if (idempotencyKey == null) {
            return null;
        }
        try {
            byte[] checkout = (userId() + ":" + idempotencyKey).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(checkout));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java runtime has SHA-256", impossible);
        }
    }

    boolean isFree() {
        return total().isZero();
    }

    /** Describes how the user or the amount of a reply differs from this purchase, if it does. */
    Optional<String> contradictedBy(Answer answer) {
        if (!answer.userId().equals(userId())) {
            return Optional.of("the order belongs to user %s, not user %s".formatted(userId(), answer.userId()));
        }
        return answer instanceof AnswerAboutMoney it && !isAbout(it)
                ? Optional.of("the order total is %s, not %s".formatted(total(), it.amount()))
                : Optional.empty();
    }

    private boolean isAbout(AnswerAboutMoney answer) {
        boolean releasesNothing = answer instanceof CreditReleased
                && answer.amount().isZero()
                && answer.amount().isSameCurrency(total());
        return releasesNothing || answer.amount().equals(total());
    }
}
