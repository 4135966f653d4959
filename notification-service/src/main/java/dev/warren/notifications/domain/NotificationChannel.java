package dev.warren.notifications.domain;

import dev.warren.messaging.Effects;
import dev.warren.notifications.domain.NotificationInput.DeadlinePassed;
import dev.warren.notifications.domain.NotificationInput.MailAccepted;
import dev.warren.notifications.domain.NotificationInput.MailPutOff;
import dev.warren.notifications.domain.NotificationInput.MailRefused;
import dev.warren.notifications.domain.NotificationInput.MailUnknown;
import dev.warren.notifications.domain.NotificationInput.UserNotFound;

/**
 * A way on which notifications leave. Each passes the tests of {@code ChannelContract}.
 *
 * <p>To add a channel, implement this interface in a class with {@code @Singleton} and {@code @Primary}, and leave
 * {@code notifications.webhook.url} unset. Give it a test that extends {@code ChannelContract}.
 *
 * <p>An instance suspends sending once it has made 10 calls, and at least 80% of its last 20 were outages. The
 * notifications stay queued until a probe succeeds. The rejection of a single notification is no outage.
 */
public interface NotificationChannel extends Effects<NotificationInput, SendMail> {

    /** Whether the last attempt found the other side as good as down. */
    boolean isDown();

    /** Starts none of the notifications that wait inside the channel. Each is requested again at its deadline. */
    default void stopQueue() {}

    @Override
    default String outcome(NotificationInput result) {
        return switch (result) {
            case MailAccepted it -> "accepted";
            case MailRefused it -> "refused";
            case MailPutOff it -> "put_off";
            case MailUnknown it -> "unknown";
            case DeadlinePassed it -> "left_alone";
            case UserNotFound it -> "user_not_found";
            default -> Effects.super.outcome(result);
        };
    }

    @Override
    default boolean isOutage(NotificationInput result) {
        return switch (result) {
            case MailUnknown it -> it.isOutage();
            // The other side was not asked: it is as it was.
            case DeadlinePassed it -> isDown();
            case UserNotFound it -> isDown();
            default -> false;
        };
    }
}
