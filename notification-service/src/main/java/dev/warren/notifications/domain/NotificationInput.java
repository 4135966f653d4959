package dev.warren.notifications.domain;

import dev.warren.events.CancellationReason;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.UserId;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Everything that can happen to a recipient and their notifications. */
public sealed interface NotificationInput {

    UserId userId();

    /** News of the user: all notifications that wait for an address are told of it. */
    sealed interface UserNews extends NotificationInput {}

    record ContactHeard(UserId userId, Contact.Known contact) implements UserNews {}

    record UserErased(UserId userId) implements UserNews {}

    /** About one order. */
    sealed interface AboutOrder extends NotificationInput {
        OrderId orderId();

        /** The notifications that a decision about it looks at. */
        default Stream<NotificationId> touches() {
            var own = this instanceof AboutMail it
                    ? Stream.of(it.topic(), it.topic().copy(0))
                    : Stream.<Topic>empty();
            return Stream.concat(Stream.of(Topic.ORDER_CONFIRMED, Topic.ORDER_CANCELLED), own)
                    .distinct()
                    .map(it -> Notice.id(orderId(), it));
        }

        /** Whether it looks at all of the order's notifications, to find those of refunds or shipments. */
        default boolean touchesAll() {
            return this instanceof AboutMail it
                    && !(this instanceof MailResult)
                    && (it.topic().kind() == Topic.Kind.REFUND_SUCCEEDED
                            || it.topic().kind() == Topic.Kind.REFUND_FAILED
                            || it.topic().kind() == Topic.Kind.ORDER_SHIPPED);
        }
    }

    /** About one notification. */
    sealed interface AboutMail extends AboutOrder {
        Topic topic();
    }

    /** A further mail is wanted. */
    sealed interface Further extends AboutMail {}

    /**
     * A payment is waiting for the bank, or a refund has ended.
     *
     * @param refund as {@link Notice#refund}
     */
    record PaymentNews(
            OrderId orderId,
            UserId userId,
            Topic topic,
            Money amount,
            @Nullable String refund,
            Details details) implements Further {}

    /** Units were shipped, or the tracking of a shipment was corrected. */
    record Shipped(OrderId orderId, UserId userId, Topic topic, Money total, Details details) implements Further {}

    /** The shop has cancelled a refund. It is recorded as a failed refund whose email is skipped. */
    record RefundCancelled(OrderId orderId, UserId userId, Topic topic, Money amount, String refund)
            implements Further {}

    /**
     * Creates a copy of an email.
     *
     * @param topic of the copy
     * @param key as {@link Notice#resendKey}
     */
    record SendAgain(
            OrderId orderId,
            UserId userId,
            Topic topic,
            @Nullable UUID key) implements Further {}

    /** What order-service says. It repeats what the order costs, which never changes. */
    sealed interface OrderNews extends AboutOrder {
        Money total();
    }

    /** @param items empty if the event does not list them */
    record OrderConfirmed(OrderId orderId, UserId userId, Money total, List<OrderItem> items, Details details)
            implements OrderNews {

        public OrderConfirmed(OrderId orderId, UserId userId, Money total, List<OrderItem> items) {
            this(orderId, userId, total, items, Details.NONE);
        }

        public OrderConfirmed(OrderId orderId, UserId userId, Money total) {
            this(orderId, userId, total, List.of());
        }
    }

    /** @param refusalCode null unless an approver or the approval deadline cancelled the order */
    record OrderCancelled(
            OrderId orderId,
            UserId userId,
            Money total,
            CancellationReason reason,
            boolean byStaff,
            @Nullable String refusalCode,
            Details details)
            implements OrderNews {

        public OrderCancelled(
                OrderId orderId,
                UserId userId,
                Money total,
                CancellationReason reason,
                boolean byStaff,
                @Nullable String refusalCode) {
            this(orderId, userId, total, reason, byStaff, refusalCode, Details.NONE);
        }

        public OrderCancelled(OrderId orderId, UserId userId, Money total, CancellationReason reason, boolean byStaff) {
            this(orderId, userId, total, reason, byStaff, null);
        }

        public OrderCancelled(OrderId orderId, UserId userId, Money total, CancellationReason reason) {
            this(orderId, userId, total, reason, false);
        }
    }

    /** It is time to try again, or to give up. */
    record DeadlinePassed(OrderId orderId, UserId userId, Topic topic) implements AboutMail {}

    /** user-service has replied that the user is unknown or erased, so nothing was sent. */
    record UserNotFound(OrderId orderId, UserId userId, Topic topic) implements AboutMail {}

    /** What came of a {@link SendMail}. */
    sealed interface MailResult extends AboutMail {}

    record MailAccepted(OrderId orderId, UserId userId, Topic topic) implements MailResult {}

    /** The mail server will not take it, however often it is asked. */
    record MailRefused(OrderId orderId, UserId userId, Topic topic) implements MailResult {}

    /**
     * The mail server does not take this mail for the time being: it may in minutes, or in days.
     *
     * @param isAccountRefused whether the cause may be the shop's account, such as a used-up quota
     */
    record MailPutOff(OrderId orderId, UserId userId, Topic topic, boolean isAccountRefused) implements MailResult {}

    /**
     * No answer, or one that has nothing to do with this mail.
     *
     * @param isOutage whether it counts towards opening the circuit breaker
     */
    record MailUnknown(OrderId orderId, UserId userId, Topic topic, boolean isOutage) implements MailResult {}
}
