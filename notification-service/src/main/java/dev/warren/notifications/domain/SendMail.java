package dev.warren.notifications.domain;

import dev.warren.events.Address;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.NotificationInput.DeadlinePassed;
import dev.warren.notifications.domain.NotificationInput.MailAccepted;
import dev.warren.notifications.domain.NotificationInput.MailPutOff;
import dev.warren.notifications.domain.NotificationInput.MailRefused;
import dev.warren.notifications.domain.NotificationInput.MailUnknown;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A mail to be sent. Sending it again is the same mail with the same Message-ID, which tells the recipient's side that it is.
 * Holds personal data, which its text form leaves out.
 *
 * @param since when it was asked for the first time
 * @param isRetry whether an earlier attempt has failed
 * @param deliveryAddress null if the email shows none
 */
public record SendMail(
        Notice notice,
        String name,
        String email,
        Instant since,
        boolean isRetry,
        @Nullable Address deliveryAddress) {

    /** Long before anybody else can be asked for it. */
    private static final Duration CERTAIN = Sending.WINDOW.dividedBy(3);

    public SendMail(Notice notice, String name, String email, Instant since) {
        this(notice, name, email, since, false);
    }

    public SendMail(Notice notice, String name, String email, Instant since, boolean isRetry) {
        this(notice, name, email, since, isRetry, null);
    }

    /** Follows from the notification alone, as settings may change between two attempts. */
    public String messageId() {
        return "<" + notice.id() + "@notifications.warren>";
    }

    public MailAccepted accepted() {
        return new MailAccepted(notice.orderId(), notice.userId(), notice.topic());
    }

    public MailRefused refused() {
        return new MailRefused(notice.orderId(), notice.userId(), notice.topic());
    }

    public MailPutOff putOff() {
        return new MailPutOff(notice.orderId(), notice.userId(), notice.topic(), false);
    }

    public MailPutOff accountRefused() {
        return new MailPutOff(notice.orderId(), notice.userId(), notice.topic(), true);
    }

    public MailUnknown unknown() {
        return new MailUnknown(notice.orderId(), notice.userId(), notice.topic(), true);
    }

    /** Like {@link #unknown}, for a repeated failure that this email may cause, which must not suspend the others. */
    public MailUnknown unknownAgain() {
        return new MailUnknown(notice.orderId(), notice.userId(), notice.topic(), false);
    }

    /** It was not tried, and is to be looked at again if nobody else has sent it when its deadline passes. */
    public DeadlinePassed leftAlone() {
        return new DeadlinePassed(notice.orderId(), notice.userId(), notice.topic());
    }

    /** Whether another instance may have been asked for it meanwhile, because it waited for its turn or is tried again. */
    public boolean mayBeSomebodyElses(Instant now) {
        return !now.isBefore(since.plus(CERTAIN));
    }

    @Override
    public String toString() {
        return "SendMail[notification=" + notice.id() + "]";
    }
}
