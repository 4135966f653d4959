package dev.warren.notifications.domain;

import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.notifications.domain.Notification.WaitingForAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user as somebody to be told.
 *
 * @param notifications those that the inputs at hand may touch: both of each order they are about, or all of them for
 *     a refund or a shipment, and after news of the user also all that wait for an address
 */
public record Recipient(UserId userId, Contact contact, Map<NotificationId, Notification> notifications) {

    public static Recipient unknown(UserId userId) {
        return new Recipient(userId, new Contact.Unknown(), Map.of());
    }

    public Recipient with(Contact contact) {
        return new Recipient(userId, contact, notifications);
    }

    /** This recipient with a notification that is new or has changed. */
    public Recipient with(Notification notification) {
        var changed = new HashMap<>(notifications);
        changed.put(notification.id(), notification);
        return new Recipient(userId, contact, Collections.unmodifiableMap(changed));
    }

    boolean isErased() {
        return contact instanceof Contact.Erased;
    }

    /** @return null if there is none */
    @Nullable
    Notification notification(OrderId order, Topic topic) {
        return notifications.get(Notice.id(order, topic));
    }

    /** Returns the reference and locale from an order's confirmation or cancellation. A refund's event has neither. */
    Details referenceAndLocale(OrderId order) {
        return Stream.of(Topic.ORDER_CONFIRMED, Topic.ORDER_CANCELLED)
                .flatMap(topic -> Stream.ofNullable(notification(order, topic)))
                .map(it -> it.notice().details())
                .map(it -> Details.of(it.reference(), it.locale()))
                .filter(it -> !it.equals(Details.NONE))
                .findFirst()
                .orElse(Details.NONE);
    }

    /** Whether a later event of its order has made an email untrue. {@code ResendRules} has the same rule in SQL. */
    boolean isOutdated(Notice notice) {
        OrderId order = notice.orderId();
        boolean isCancelled = notification(order, Topic.ORDER_CANCELLED) != null;
        return switch (notice.topic().kind()) {
            case ORDER_CONFIRMED -> isCancelled;
            case PAYMENT_SETTLING -> isCancelled || notification(order, Topic.ORDER_CONFIRMED) != null;
            case REFUND_SUCCEEDED -> notifications.values().stream().anyMatch(it -> undoes(it.notice(), notice));
            case ORDER_SHIPPED -> notifications.values().stream().anyMatch(it -> corrects(it.notice(), notice));
            case ORDER_CANCELLED, REFUND_FAILED -> false;
        };
    }

    private static boolean corrects(Notice other, Notice shipped) {
        return other.orderId().equals(shipped.orderId())
                && other.details().shipment() instanceof Details.Shipment later
                && shipped.details().shipment() instanceof Details.Shipment earlier
                && later.number() == earlier.number()
                && other.topic().step() > shipped.topic().step();
    }

    /** A refund that was stored without its reference may be the subject of any later failure of its amount. */
    private static boolean undoes(Notice other, Notice refund) {
        return other.topic().kind() == Topic.Kind.REFUND_FAILED
                && other.orderId().equals(refund.orderId())
                && other.total().equals(refund.total())
                && (refund.refund() == null || refund.refund().equals(other.refund()))
                && other.topic().step() > refund.topic().step();
    }

    List<WaitingForAddress> waiting() {
        return notifications.values().stream()
                .filter(WaitingForAddress.class::isInstance)
                .map(WaitingForAddress.class::cast)
                .sorted((one, other) -> one.id().compareTo(other.id()))
                .toList();
    }
}
