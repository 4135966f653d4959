package dev.warren.orders.saga;

import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import java.time.Instant;
import org.joda.money.Money;

/** Everything that can happen to an order. */
public sealed interface OrderInput {

    OrderId orderId();

    record PlaceOrder(Purchase purchase) implements OrderInput {
        @Override
        public OrderId orderId() {
            return purchase.id();
        }
    }

    record CancelOrder(OrderId orderId) implements OrderInput {}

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
}
