package dev.warren.events;

import java.util.Optional;
import java.util.UUID;

/**
 * The events that notification-service publishes.
 *
 * @since 0.1.0
 */
public sealed interface NotificationEvent extends Event {

    NotificationId notificationId();

    OrderId orderId();

    UserId userId();

    Channel channel();

    Template template();

    @Override
    default UUID subject() {
        return notificationId().value();
    }

    @Override
    default Optional<OrderId> order() {
        return Optional.of(orderId());
    }

    /** The user was notified of the outcome of the order. */
    record NotificationSent(
            NotificationId notificationId, OrderId orderId, UserId userId, Channel channel, Template template)
            implements NotificationEvent {
        public NotificationSent {
            Checks.present("notificationId", notificationId);
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.present("channel", channel);
            Checks.present("template", template);
        }
    }

    /** The user could not be notified, and there will be no further attempt. */
    record NotificationFailed(
            NotificationId notificationId,
            OrderId orderId,
            UserId userId,
            Channel channel,
            Template template,
            NotificationFailure reason)
            implements NotificationEvent {
        public NotificationFailed {
            Checks.present("notificationId", notificationId);
            Checks.present("orderId", orderId);
            Checks.present("userId", userId);
            Checks.present("channel", channel);
            Checks.present("template", template);
            Checks.present("reason", reason);
        }
    }
}
