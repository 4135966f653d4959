package dev.warren.notifications.domain;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.NotificationInput.OrderNews;
import dev.warren.notifications.domain.NotificationInput.PaymentNews;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * What is to be told about an order: fixed from the event on, so that telling it again tells the same.
 *
 * @param total of the order, or of the refund
 * @param reason of a cancellation; otherwise null
 */
public record Notice(
        NotificationId id,
        OrderId orderId,
        UserId userId,
        Topic topic,
        Channel channel,
        Money total,
        @Nullable CancellationReason reason) {

    public static Notice of(OrderConfirmed order, Channel channel) {
        return of(order, Topic.ORDER_CONFIRMED, channel, null);
    }

    public static Notice of(OrderCancelled order, Channel channel) {
        return of(order, Topic.ORDER_CANCELLED, channel, order.reason());
    }

    private static Notice of(OrderNews order, Topic topic, Channel channel, @Nullable CancellationReason reason) {
        return new Notice(
                id(order.orderId(), topic), order.orderId(), order.userId(), topic, channel, order.total(), reason);
    }

    static Notice of(PaymentNews news, Channel channel) {
        return new Notice(
                id(news.orderId(), news.topic()),
                news.orderId(),
                news.userId(),
                news.topic(),
                channel,
                news.amount(),
                null);
    }

    /** Under an id of its own, or the recipient's side would drop it as one that it has. */
    Notice again(Topic copy) {
        return new Notice(id(orderId, copy), orderId, userId, copy, channel, total, reason);
    }

    public static NotificationId id(OrderId order, Topic topic) {
        return NotificationId.of(order, topic.kind().ordinal(), topic.serial());
    }
}
