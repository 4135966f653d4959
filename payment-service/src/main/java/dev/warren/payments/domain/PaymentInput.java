package dev.warren.payments.domain;

import dev.warren.events.OrderId;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.UserId;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Returns;
import java.util.List;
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
     * @param refund what is to go back for the units; it may be zero
     * @param unassigned the unassigned money that was known when the return was accepted; null if an earlier release
     *     accepted it
     */
    record ItemsReturned(
            OrderId orderId,
            UserId userId,
            Money amount,
            int number,
            Money refund,
            List<ReturnedUnits> items,
            @Nullable Money unassigned)
            implements OrderNews {}

    /** It is time to ask the provider again. */
    record DeadlinePassed(OrderId orderId) implements PaymentInput {}

    /** The provider says that there is news, which is only a reason to ask it. */
    record Signalled(OrderId orderId, boolean isAboutReturns) implements PaymentInput {}

    /** What somebody wants, who waits for the answer. */
    sealed interface Wish extends PaymentInput {}

    /** An operator's command. A known idempotency key makes it a repeat; otherwise its version is obeyed. */
    sealed interface StaffCommand extends Wish {

        /** The code that begins the reason of the rejection if the payment is not as the sender saw it. */
        String CHANGED = "PAYMENT_CHANGED";

        /** The code that begins the reason of the rejection if the command is safe only with a version. */
        String VERSION_REQUIRED = "VERSION_REQUIRED";

        Sender sender();
    }

    /** Somebody has looked at the provider's books and wants it asked again. */
    record RetryAsked(OrderId orderId, Sender sender) implements StaffCommand {
        public RetryAsked(OrderId orderId) {
            this(orderId, Sender.UNKNOWN);
        }
    }

    /** An operator records that the customer received the money of a failed refund another way. */
    record RepaymentRecorded(OrderId orderId, Sender sender) implements StaffCommand {
        public RepaymentRecorded(OrderId orderId) {
            this(orderId, Sender.UNKNOWN);
        }
    }

    /**
     * An operator settles something that is owed.
     *
     * @param owed its {@link Owed#id}
     * @param refund how much of it to pay, which may be zero; the rest is no longer owed
     */
    record DecisionMade(OrderId orderId, String owed, Money refund, Sender sender) implements StaffCommand {}

    /** The customer has another method, because the last one failed or they did not complete its authentication. */
    record MethodChosen(OrderId orderId, String method) implements Wish {}

    /**
     * @param key under which it is done once
     * @param amount null for all that is left
     * @param expectedRemaining what the caller saw as not yet refunded; null if the refund does not depend on that
     */
    record RefundAsked(
            OrderId orderId,
            UUID key,
            @Nullable Money amount,
            @Nullable Money expectedRemaining,
            Sender sender) implements StaffCommand {

        public RefundAsked(OrderId orderId, UUID key, @Nullable Money amount) {
            this(orderId, key, amount, null, Sender.UNKNOWN);
        }

        String refundKey(Bill bill) {
            return bill.refundKey() + "-" + key;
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
