package dev.warren.notifications.domain;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.UserId;
import dev.warren.notifications.domain.NotificationInput.Further;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.NotificationInput.PaymentNews;
import dev.warren.notifications.domain.NotificationInput.RefundCancelled;
import dev.warren.notifications.domain.NotificationInput.SendAgain;
import dev.warren.notifications.domain.NotificationInput.Shipped;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What is to be told about an order: fixed from the event on, so that telling it again tells the same.
 *
 * @param total of the order, or of the refund
 * @param reason of a cancellation; otherwise null
 * @param byStaff whether support or an operator cancelled the order
 * @param items of a confirmation whose event lists them; otherwise empty
 * @param refusalCode null unless an approver or the approval deadline cancelled the order
 * @param resendKey identifies the request that created this copy, if that had an idempotency key; otherwise null
 * @param refund the provider's reference of the refund that it is about; null if there is none, or none was stored
 */
public record Notice(
        NotificationId id,
        OrderId orderId,
        UserId userId,
        Topic topic,
        Channel channel,
        Money total,
        @Nullable CancellationReason reason,
        boolean byStaff,
        List<OrderItem> items,
        @Nullable String refusalCode,
        @Nullable UUID resendKey,
        @Nullable String refund,
        Details details) {

    public Notice(
            NotificationId id,
            OrderId orderId,
            UserId userId,
            Topic topic,
            Channel channel,
            Money total,
            @Nullable CancellationReason reason) {
        this(id, orderId, userId, topic, channel, total, reason, false, List.of(), null, null, null, Details.NONE);
    }

    public static Notice of(OrderConfirmed it, Channel channel) {
        var topic = Topic.ORDER_CONFIRMED;
        return new Notice(
                id(it.orderId(), topic),
                it.orderId(),
                it.userId(),
                topic,
                channel,
                it.total(),
                null,
                false,
                it.items(),
                null,
                null,
                null,
                it.details());
    }

    public static Notice of(OrderCancelled it, Channel channel) {
        var topic = Topic.ORDER_CANCELLED;
        return new Notice(
                id(it.orderId(), topic),
                it.orderId(),
                it.userId(),
                topic,
                channel,
                it.total(),
                it.reason(),
                it.byStaff(),
                List.of(),
                it.refusalCode(),
                null,
                null,
                it.details());
    }

    /** @param ofOrder the details to use if the event has none */
    static Notice of(PaymentNews it, Channel channel, Details ofOrder) {
        Details details = it.details().equals(Details.NONE) ? ofOrder : it.details();
        return further(it, channel, it.amount(), it.refund(), details);
    }

    static Notice of(RefundCancelled it, Channel channel) {
        return further(it, channel, it.amount(), it.refund(), Details.NONE);
    }

    static Notice of(Shipped it, Channel channel) {
        return further(it, channel, it.total(), null, it.details());
    }

    private static Notice further(Further it, Channel channel, Money total, @Nullable String refund, Details details) {
        return new Notice(
                id(it.orderId(), it.topic()),
                it.orderId(),
                it.userId(),
                it.topic(),
                channel,
                total,
                null,
                false,
                List.of(),
                null,
                null,
                refund,
                details);
    }

    /** Returns the lines of a confirmation's receipt. Other emails have none. */
    public List<OrderLine> lines() {
        return Objects.requireNonNullElseGet(details.lines(), () -> OrderLines.of(items));
    }

    /**
     * Returns a copy with an id of its own, because the recipient's side would drop a known one. Only a shipment keeps
     * its address: that of a confirmation may have been corrected since.
     */
    Notice again(SendAgain request) {
        Topic copy = request.topic();
        return new Notice(
                id(orderId, copy),
                orderId,
                userId,
                copy,
                channel,
                total,
                reason,
                byStaff,
                items,
                refusalCode,
                request.key(),
                refund,
                details.shipment() == null ? details.withoutAddress() : details);
    }

    public static NotificationId id(OrderId order, Topic topic) {
        return NotificationId.of(order, topic.kind().ordinal(), topic.serial());
    }
}
