package dev.warren.orders.saga;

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

    /** Support or an operator cancels the order, which is always allowed. */
    record CancelOrder(OrderId orderId) implements OrderInput {}

    /**
     * The customer cancels the order.
     *
     * @param window for how long after the confirmation that is allowed; null for no limit
     */
    record CancelOwnOrder(OrderId orderId, @Nullable Duration window) implements OrderInput {}

    record FulfillOrder(OrderId orderId) implements OrderInput {}

    /** Somebody finds that the answer which the order waits for was lost. */
    record ResendRequest(OrderId orderId) implements OrderInput {}

    record DeadlinePassed(OrderId orderId) implements OrderInput {}

    /** What another service says about the order. It repeats whose order that is, which must be true. */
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

    record PaymentDeclined(OrderId orderId, UserId userId, Money amount) implements AnswerAboutMoney {}

    record PaymentRefunded(OrderId orderId, UserId userId, Money amount) implements AnswerAboutMoney {}

    /** The payment waits for somebody, {@code until} then at most. */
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
            case PaymentEvent.PaymentDeclined it -> new PaymentDeclined(it.orderId(), it.userId(), it.amount());
            case PaymentEvent.PaymentRefunded it -> new PaymentRefunded(it.orderId(), it.userId(), it.amount());
            case PaymentStep.ActionRequired it ->
                new PaymentDelayed(
                        it.orderId(), it.userId(), it.amount(), new Order.Delay("customer", sequence), it.until());
            case PaymentStep.PaymentSettling it ->
                new PaymentDelayed(
                        it.orderId(), it.userId(), it.amount(), new Order.Delay("bank", sequence), it.until());
            case PaymentStep it -> new PaymentNoted(it.orderId(), it.userId());
            default ->
                throw new IllegalArgumentException("order-service does not consume "
                        + event.getClass().getSimpleName() + "; it consumes only credit and payment events");
        };
    }
}
