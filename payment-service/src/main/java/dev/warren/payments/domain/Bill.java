package dev.warren.payments.domain;

import dev.warren.events.OrderId;
import dev.warren.events.PaymentId;
import dev.warren.events.UserId;
import dev.warren.payments.domain.PaymentInput.OrderNews;
import dev.warren.payments.domain.PaymentInput.PaymentRequested;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.RefundBasis;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What is to be paid, by whom and how: fixed from the request on. Every state of a payment has the bill, so it also
 * carries the two facts that outlast a change of state.
 *
 * @param reference the shop's own cart or order number; null if the order has none
 * @param locale the customer's language; null if the order has none
 * @param mode the provider's mode at the capture; null before that, and if it was not recorded
 * @param version the payment's version, from 1
 */
public record Bill(
        PaymentId paymentId,
        OrderId orderId,
        UserId userId,
        Money amount,
        String method,
        Instant requestedAt,
        @Nullable String returnUrl,
        @Nullable String checkoutHash,
        @Nullable String reference,
        @Nullable String locale,
        @Nullable Mode mode,
        long version) {

    public static Bill of(PaymentRequested order, Instant now) {
        return new Bill(
                paymentId(order.orderId(), now),
                order.orderId(),
                order.userId(),
                order.amount(),
                order.method(),
                now,
                order.returnUrl(),
                order.checkoutHash(),
                order.reference(),
                order.locale(),
                null,
                1);
    }

    Bill with(@Nullable Mode newMode, long newVersion) {
        return new Bill(
                paymentId,
                orderId,
                userId,
                amount,
                method,
                requestedAt,
                returnUrl,
                checkoutHash,
                reference,
                locale,
                newMode,
                newVersion);
    }

    /** Of the first refund that a cancellation asks for; the keys of all others begin so. */
    public String refundKey() {
        return refundKey(orderId);
    }

    public static String refundKey(OrderId order) {
        return RefundBasis.OWN_KEYS + order;
    }

    /** Whether a cancellation asked for the refund, as opposed to an operator or a user of the provider's dashboard. */
    boolean isOfCancellation(Refund refund) {
        return refund.key().matches(refundKey() + "(-[0-9]+)?");
    }

    /** Whether the refund replaces failed ones at an operator's request. */
    boolean isRetry(Refund refund) {
        return refund.key().startsWith(refundKey() + "-" + Refunds.RETRY);
    }

    /** The replacement of a failed refund, by a retry or at the provider, pays only what that refund owed. */
    boolean isReplacement(Refund refund, List<Refund> earlier) {
        return refund.key().startsWith(refundKey())
                ? isRetry(refund)
                : earlier.stream()
                        .anyMatch(it -> it.status() == RefundStatus.REPLACED
                                && it.amount().equals(refund.amount()));
    }

    Money zero() {
        return Money.zero(amount.getCurrencyUnit());
    }

    /** What is said of the order later on and was otherwise when the payment was requested, in words. */
    Optional<String> contradictedBy(OrderNews news) {
        if (!news.userId().equals(userId)) {
            return Optional.of("the payment belongs to user %s, not user %s".formatted(userId, news.userId()));
        }
        if (!news.amount().equals(amount)) {
            return Optional.of("the payment amount is %s, not %s".formatted(amount, news.amount()));
        }
        return news instanceof PaymentRequested again && !again.method().equals(method)
                ? Optional.of("the payment was requested with a different payment method")
                : Optional.empty();
    }

    /**
     * A UUIDv7 (RFC 9562, 5.7) without chance, as decisions are pure: the milliseconds of the request, then 74 bits of a hash
     * over the order's id where a random one has random bits. Payments sort by the time of their request.
     */
    private static PaymentId paymentId(OrderId order, Instant requestedAt) {
        var hash = UUID.nameUUIDFromBytes(("payment of order " + order).getBytes(StandardCharsets.UTF_8));
        long high = requestedAt.toEpochMilli() << 16 | 0x7000L | hash.getMostSignificantBits() & 0x0fffL;
        return new PaymentId(new UUID(high, hash.getLeastSignificantBits()));
    }
}
