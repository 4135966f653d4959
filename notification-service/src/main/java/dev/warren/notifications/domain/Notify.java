package dev.warren.notifications.domain;

import dev.warren.events.Address;
import dev.warren.notifications.domain.NotificationInput.DeadlinePassed;
import dev.warren.notifications.domain.NotificationInput.MailAccepted;
import dev.warren.notifications.domain.NotificationInput.UserNotFound;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to notify a user. It has no address, because only user-service knows the current one.
 *
 * @param since when the first attempt was requested
 * @param isRetry whether an earlier attempt has failed
 */
public record Notify(Notice notice, Instant since, boolean isRetry) {

    public SendMail to(String name, String email) {
        return to(name, email, null);
    }

    public SendMail to(String name, String email, @Nullable Address deliveryAddress) {
        return new SendMail(notice, name, email, since, isRetry, deliveryAddress);
    }

    public MailAccepted alreadySent() {
        return new MailAccepted(notice.orderId(), notice.userId(), notice.topic());
    }

    public UserNotFound userNotFound() {
        return new UserNotFound(notice.orderId(), notice.userId(), notice.topic());
    }

    /** Counts as no attempt. The notification is requested again at its deadline. */
    public DeadlinePassed postponed() {
        return new DeadlinePassed(notice.orderId(), notice.userId(), notice.topic());
    }

    @Override
    public String toString() {
        return "Notify[notification=" + notice.id() + "]";
    }
}
