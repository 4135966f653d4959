package dev.warren.payments.domain;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Returns;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Everything that can happen to the payment of an order. */
public sealed interface PaymentInput {

    OrderId orderId();

    /** What order-service says. It repeats whose order that is and what it costs, which never changes. */
    sealed interface OrderNews extends PaymentInput {

        UserId userId();

        Money amount();
    }

    record PaymentRequested(
            OrderId orderId,
            UserId userId,
            Money amount,
            String method,
            @Nullable String returnUrl,
            @Nullable String checkoutHash,
            @Nullable String reference,
            @Nullable String locale)
            implements OrderNews {

        public PaymentRequested(
                OrderId orderId,
                UserId userId,
                Money amount,
                String method,
                @Nullable String returnUrl,
                @Nullable String checkoutHash) {
            this(orderId, userId, amount, method, returnUrl, checkoutHash, null, null);
        }

        public PaymentRequested(OrderId orderId, UserId userId, Money amount, String method) {
            this(orderId, userId, amount, method, null, null);
        }
    }

    record OrderCancelled(OrderId orderId, UserId userId, Money amount) implements OrderNews {}

    /**
     * Units of the order were returned or cancelled.
     *
     * @param amount the total of the order
     * @param number the number of the return within its order
     * @param refund what the units are worth; it may be zero
     */
    record ItemsReturned(OrderId orderId, UserId userId, Money amount, int number, Money refund) implements OrderNews {}

    /** It is time to ask the provider again. */
    record DeadlinePassed(OrderId orderId) implements PaymentInput {}

    /** The provider says that there is news, which is only a reason to ask it. */
    record Signalled(OrderId orderId, boolean isAboutReturns) implements PaymentInput {}

    /** What somebody wants, who waits for the answer. */
    sealed interface Wish extends PaymentInput {}

    /** Somebody has looked at the provider's books and wants it asked again. */
    record RetryAsked(OrderId orderId, @Nullable String author) implements Wish {
        public RetryAsked(OrderId orderId) {
            this(orderId, null);
        }
    }

    /** An operator records that the customer received the money of a failed refund another way. */
    record RepaymentRecorded(OrderId orderId, @Nullable String author) implements Wish {
        public RepaymentRecorded(OrderId orderId) {
            this(orderId, null);
        }
    }

    /** The customer has another method, because the last one failed or they did not complete its authentication. */
    record MethodChosen(OrderId orderId, String method) implements Wish {}

    /**
     * @param key under which it is done once
     * @param amount null for all that is left
     * @param requestId differs between a request and its repetition
     * @param idempotencyKey the caller's own, from which {@code key} is derived
     * @param expectedRemaining what the caller saw as not yet refunded; null if the refund does not depend on that
     * @param author the name in the operator's token; null in an unsecured shop
     */
    record RefundAsked(
            OrderId orderId,
            UUID key,
            @Nullable Money amount,
            UUID requestId,
            @Nullable String idempotencyKey,
            @Nullable Money expectedRemaining,
            @Nullable String author)
            implements Wish {

        /** Begins the reason of the rejection if another amount remains than was expected. */
        public static final String CHANGED = "the payment has changed";

        public RefundAsked(OrderId orderId, UUID key, @Nullable Money amount) {
            this(orderId, key, amount, key, null, null, null);
        }

        String refundKey(Bill bill) {
            return bill.refundKey() + "-" + key;
        }

        /** Returns whether an earlier request made the refund, given the payment after this one was accepted. */
        public boolean isRepeatIn(Payment payment) {
            RefundRequest first =
                    payment instanceof Payment.Captured it ? it.requests().get(refundKey(it.bill())) : null;
            return idempotencyKey != null && (first == null || !first.id().equals(requestId));
        }
    }

    /** What came of a {@link ProviderCall}. */
    sealed interface CallResult extends PaymentInput {}

    /** @param attempt about which it was asked */
    record CaptureAnswered(OrderId orderId, int attempt, CaptureAnswer answer) implements CallResult {}

    /** No answer, or none that says whether money was taken. */
    record CaptureUnknown(OrderId orderId) implements CallResult {}

    record RefundAnswered(OrderId orderId, Returns news) implements CallResult {}

    /** No answer, or none that says whether money was given back. */
    record RefundUnknown(OrderId orderId) implements CallResult {}
}
