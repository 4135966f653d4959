package dev.warren.orders.saga;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentStep;
import dev.warren.events.UserEvent;
import dev.warren.events.UserId;
import java.time.Duration;
import java.time.Instant;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Everything that can happen to an order. */
public sealed interface OrderInput {

    OrderId orderId();

    record PlaceOrder(Purchase purchase) implements OrderInput {
        @Override
        public OrderId orderId() {
            return purchase.id();
        }
    }

    /**
     * Support or an operator cancels the order, which is always allowed.
     *
     * @param author the name in their token; null in an unsecured shop
     */
    record CancelOrder(OrderId orderId, @Nullable String author) implements OrderInput {
        public CancelOrder(OrderId orderId) {
            this(orderId, null);
        }
    }

    /**
     * The customer cancels the order.
     *
     * @param window for how long after the confirmation that is allowed
     */
    record CancelOwnOrder(OrderId orderId, Duration window) implements OrderInput {}

    record FulfillOrder(OrderId orderId) implements OrderInput {}

    /**
     * Publishes an event again, because it or its reply may be lost.
     *
     * @param event the event to repeat with its id; null for the pending request, which gets a new id
     */
    record ResendRequest(OrderId orderId, @Nullable EarlierEvent event) implements OrderInput {
        public ResendRequest(OrderId orderId) {
            this(orderId, null);
        }
    }

    /** An event that an order has published. Its id follows from these values. */
    record EarlierEvent(String type, long sequence, Instant at) {}

    record DeadlinePassed(OrderId orderId) implements OrderInput {}

    /** An approver's reply. It names no user, so that the live feed does not send it to the customer. */
    sealed interface Verdict extends OrderInput {

        String approver();
    }

    record ApprovalGranted(OrderId orderId, String approver) implements Verdict {}

    record ApprovalRefused(OrderId orderId, String approver, String code) implements Verdict {}

    /** A reply about credit or payment. Its user must be the owner of the order. */
    sealed interface Answer extends OrderInput {

        UserId userId();
    }

    /** An answer that repeats what the order costs, too. */
    sealed interface AnswerAboutMoney extends Answer {

        Money amount();
    }

    record CreditReserved(OrderId orderId, UserId userId, Money amount) implements AnswerAboutMoney {}

    record CreditRefused(OrderId orderId, UserId userId, CreditRefusal reason) implements Answer {}

    /** @param amount zero if nothing had been reserved */
    record CreditReleased(OrderId orderId, UserId userId, Money amount) implements AnswerAboutMoney {}

    record PaymentCaptured(OrderId orderId, UserId userId, Money amount) implements AnswerAboutMoney {}

    /** @param isAbandoned whether the customer did not complete a step such as 3-D Secure */
    record PaymentDeclined(OrderId orderId, UserId userId, Money amount, boolean isAbandoned)
            implements AnswerAboutMoney {
        public PaymentDeclined(OrderId orderId, UserId userId, Money amount) {
            this(orderId, userId, amount, false);
        }
    }

    record PaymentRefunded(OrderId orderId, UserId userId, Money amount) implements AnswerAboutMoney {}

    /** Nothing is left to refund for the cancelled order, because of a lost dispute. */
    record PaymentChargedBack(OrderId orderId, UserId userId) implements Answer {}

    /** The payment waits for the customer or the bank, {@code until} then at most. */
    record PaymentDelayed(OrderId orderId, UserId userId, Money amount, Order.Delay delay, Instant until)
            implements AnswerAboutMoney {}

    /** A refund or a dispute, which is for the timeline alone. */
    record PaymentNoted(OrderId orderId, UserId userId) implements Answer {}

    /** What an event of another service means to its order. */
    static OrderInput of(Object event, long sequence) {
        return switch (event) {
            case UserEvent.CreditReserved it -> new CreditReserved(it.orderId(), it.userId(), it.amount());
            case UserEvent.CreditRefused it -> new CreditRefused(it.orderId(), it.userId(), it.reason());
            case UserEvent.CreditReleased it -> new CreditReleased(it.orderId(), it.userId(), it.amount());
            case PaymentEvent.PaymentCaptured it -> new PaymentCaptured(it.orderId(), it.userId(), it.amount());
            case PaymentEvent.PaymentDeclined it ->
                new PaymentDeclined(it.orderId(), it.userId(), it.amount(), Boolean.TRUE.equals(it.abandoned()));
            case PaymentEvent.PaymentChargedBack it -> new PaymentChargedBack(it.orderId(), it.userId());
            case PaymentEvent.PaymentRefunded it -> new PaymentRefunded(it.orderId(), it.userId(), it.amount());
            case PaymentStep.ActionRequired it ->
                new PaymentDelayed(
                        it.orderId(), it.userId(), it.amount(), new Order.Delay("customer", sequence), it.until());
            case PaymentStep.PaymentSettling it ->
                new PaymentDelayed(
                        it.orderId(), it.userId(), it.amount(), new Order.Delay("bank", sequence), it.until());
            case PaymentStep it -> new PaymentNoted(it.orderId(), it.userId());
            case ApprovalEvent.ApprovalGranted it -> new ApprovalGranted(it.orderId(), it.approver());
            case ApprovalEvent.ApprovalRefused it -> new ApprovalRefused(it.orderId(), it.approver(), it.code());
            default ->
                throw new IllegalArgumentException(
                        "order-service does not consume " + event.getClass().getSimpleName()
                                + "; it consumes only credit and payment events, and the answers of approvers");
        };
    }
}
