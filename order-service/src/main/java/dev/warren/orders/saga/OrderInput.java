package dev.warren.orders.saga;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentStep;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.events.UserEvent;
import dev.warren.events.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Everything that can happen to an order. */
public sealed interface OrderInput {

    OrderId orderId();

    /** @param author the operator who has overridden a price, or null */
    record PlaceOrder(Purchase purchase, @Nullable String author) implements OrderInput {
        public PlaceOrder(Purchase purchase) {
            this(purchase, null);
        }

        @Override
        public OrderId orderId() {
            return purchase.id();
        }
    }

    /** A request of a person or a program to change an order. {@link Changes} decides on it. */
    sealed interface Change extends OrderInput {

        Submission submission();
    }

    /**
     * Support or an operator cancels the order.
     *
     * @param refundShipped whether an operator means to refund the shipped units that have not come back
     * @param refundWithheld whether an operator means to refund what the returns have withheld
     */
    record CancelOrder(OrderId orderId, boolean refundShipped, boolean refundWithheld, Submission submission)
            implements Change {
        public CancelOrder(OrderId orderId) {
            this(orderId, false, false, Submission.PLAIN);
        }
    }

    /**
     * The customer cancels the order.
     *
     * @param window for how long after the confirmation that is allowed
     */
    record CancelOwnOrder(OrderId orderId, Duration window, Submission submission) implements Change {
        public CancelOwnOrder(OrderId orderId, Duration window) {
            this(orderId, window, Submission.PLAIN);
        }
    }

    /** Marks all open units as shipped, without a shipment. */
    record FulfillOrder(OrderId orderId, Submission submission) implements Change {
        public FulfillOrder(OrderId orderId) {
            this(orderId, Submission.PLAIN);
        }
    }

    /** Some units of a line, which is named by either its number or its SKU. */
    record Units(@Nullable Integer line, @Nullable String sku, int quantity) {}

    /**
     * Records a shipment.
     *
     * @param items null for all open units
     */
    record Ship(OrderId orderId, @Nullable List<Units> items, Tracking tracking, Submission submission)
            implements Change {}

    /** Replaces the tracking of the shipment with this number. */
    record CorrectShipment(OrderId orderId, int number, Tracking tracking, Submission submission) implements Change {
        public CorrectShipment(OrderId orderId, int number, Tracking tracking) {
            this(orderId, number, tracking, Submission.PLAIN);
        }
    }

    /**
     * Takes shipped units back, or cancels open ones.
     *
     * @param shipped true for shipped units, false for open ones, and null for the one kind that each line has
     * @param refund what an operator chose to refund; null for what the units are worth
     */
    record ReturnItems(
            OrderId orderId,
            List<Units> items,
            boolean restock,
            @Nullable Boolean shipped,
            @Nullable Money refund,
            ReturnTerms terms,
            Submission submission)
            implements Change {

        public ReturnItems with(ReturnTerms other) {
            return new ReturnItems(orderId, items, restock, shipped, refund, other, submission);
        }
    }

    /**
     * What a return depends on besides its order and its request.
     *
     * @param provider determines the amounts that can be refunded
     * @param byOperator false for support, who may only cancel open units
     * @param unassigned what has gone back of the payment without naming units; null until payment-service has replied
     */
    record ReturnTerms(
            Provider provider, boolean byOperator, @Nullable Money unassigned) {}

    record ChangeAddress(OrderId orderId, UUID addressId, Submission submission) implements Change {
        public ChangeAddress(OrderId orderId, UUID addressId) {
            this(orderId, addressId, Submission.PLAIN);
        }
    }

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

    /** @param sku the article that caused the refusal, or null */
    record ApprovalRefused(
            OrderId orderId,
            String approver,
            String code,
            @Nullable String sku) implements Verdict {
        public ApprovalRefused(OrderId orderId, String approver, String code) {
            this(orderId, approver, code, null);
        }
    }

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

    /** @param paymentMethod the token of the method that paid; null if the first attempt paid */
    record PaymentCaptured(
            OrderId orderId,
            UserId userId,
            Money amount,
            @Nullable String paymentMethod) implements AnswerAboutMoney {
        public PaymentCaptured(OrderId orderId, UserId userId, Money amount) {
            this(orderId, userId, amount, null);
        }
    }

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

    /** The events that order-service subscribes to. {@link #of} converts each of them. */
    List<Class<?>> CONSUMED = List.of(
            UserEvent.CreditReserved.class,
            UserEvent.CreditRefused.class,
            UserEvent.CreditReleased.class,
            ApprovalEvent.ApprovalGranted.class,
            ApprovalEvent.ApprovalRefused.class,
            PaymentEvent.PaymentCaptured.class,
            PaymentEvent.PaymentDeclined.class,
            PaymentEvent.PaymentRefunded.class,
            PaymentEvent.PaymentChargedBack.class,
            PaymentStep.class);

    /** What an event of another service means to its order. */
    static OrderInput of(Object event, long sequence) {
        return switch (event) {
            case UserEvent.CreditReserved it -> new CreditReserved(it.orderId(), it.userId(), it.amount());
            case UserEvent.CreditRefused it -> new CreditRefused(it.orderId(), it.userId(), it.reason());
            case UserEvent.CreditReleased it -> new CreditReleased(it.orderId(), it.userId(), it.amount());
            case PaymentEvent.PaymentCaptured it ->
                new PaymentCaptured(it.orderId(), it.userId(), it.amount(), it.paymentMethod());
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
            case ApprovalEvent.ApprovalRefused it ->
                new ApprovalRefused(it.orderId(), it.approver(), it.code(), it.sku());
            default ->
                throw new IllegalArgumentException(
                        "order-service does not consume " + event.getClass().getSimpleName()
                                + "; it consumes only credit and payment events, and the answers of approvers");
        };
    }
}
