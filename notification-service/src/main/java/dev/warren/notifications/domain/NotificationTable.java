package dev.warren.notifications.domain;

import static dev.warren.events.NotificationFailure.ERASED_USER;
import static dev.warren.events.NotificationFailure.NO_ADDRESS;
import static dev.warren.events.NotificationFailure.REFUSED_BY_MAIL_SERVER;
import static dev.warren.events.NotificationFailure.UNKNOWN_USER;
import static dev.warren.messaging.Decision.ignore;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.NotificationEvent;
import dev.warren.events.NotificationEvent.NotificationFailed;
import dev.warren.events.NotificationEvent.NotificationSent;
import dev.warren.events.NotificationFailure;
import dev.warren.events.Template;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.notifications.domain.Notification.Failed;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Notification.Sent;
import dev.warren.notifications.domain.Notification.Skipped;
import dev.warren.notifications.domain.Notification.WaitingForAddress;
import dev.warren.notifications.domain.NotificationInput.DeadlinePassed;
import dev.warren.notifications.domain.NotificationInput.Further;
import dev.warren.notifications.domain.NotificationInput.MailAccepted;
import dev.warren.notifications.domain.NotificationInput.MailPutOff;
import dev.warren.notifications.domain.NotificationInput.MailRefused;
import dev.warren.notifications.domain.NotificationInput.MailResult;
import dev.warren.notifications.domain.NotificationInput.MailUnknown;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.NotificationInput.OrderNews;
import dev.warren.notifications.domain.NotificationInput.PaymentNews;
import dev.warren.notifications.domain.NotificationInput.RefundCancelled;
import dev.warren.notifications.domain.NotificationInput.SendAgain;
import dev.warren.notifications.domain.NotificationInput.Shipped;
import dev.warren.notifications.domain.NotificationInput.UserNews;
import dev.warren.notifications.domain.NotificationInput.UserNotFound;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The notification table: one row per state and input. A notification says one event at most, with sequence 1, when it is sent
 * or has failed.
 */
final class NotificationTable {

    private final Channel channel;
    private final Duration addressDeadline;

    /** @param addressDeadline how long a notification waits for a user whom user-service does not know */
    NotificationTable(Channel channel, Duration addressDeadline) {
        this.channel = channel;
        this.addressDeadline = addressDeadline;
    }

    /**
     * @param state null if there is no such notification yet
     * @param recipient with all that the input itself tells
     */
    Decision<Notification, Notify> decide(
            @Nullable Notification state, NotificationInput input, Recipient recipient, Instant now) {
        if (state != null
                && input instanceof OrderNews news
                && !news.total().equals(state.notice().total())) {
            return Decision.reject("%s for order %s was rejected: the order total is %s, not %s"
                    .formatted(
                            Decision.describe(news),
                            news.orderId(),
                            state.notice().total(),
                            news.total()));
        }
        return switch (state) {
            case null ->
                switch (input) {
                    case OrderConfirmed order -> tellUnlessOutdated(Notice.of(order, channel), recipient, now);
                    case OrderCancelled order -> cancel(order, recipient, now);
                    case PaymentNews news -> tellUnlessOutdated(notice(news, recipient), recipient, now);
                    case Shipped shipment -> tellUnlessOutdated(Notice.of(shipment, channel), recipient, now);
                    case RefundCancelled news -> become(new Skipped(Notice.of(news, channel), now));
                    case SendAgain wish -> sendAgain(wish, recipient, now);
                    case UserNews news -> ignore();
                    case MailResult result -> impossible(result, "there is no such notification");
                    case UserNotFound late -> ignore();
                    case DeadlinePassed late -> ignore();
                };
            case WaitingForAddress it ->
                switch (input) {
                    case OrderConfirmed again -> ignore();
                    case Further news -> recipient.isOutdated(it.notice()) ? skip(it, now) : ignore();
                    case OrderCancelled order -> recipient.isOutdated(it.notice()) ? skip(it, now) : ignore();
                    case UserNews news -> tell(it.notice(), recipient, now);
                    // Another instance found the user just before the erasure.
                    case MailAccepted result -> sent(it.notice(), now);
                    case MailResult late -> ignore();
                    case UserNotFound again -> ignore();
                    case DeadlinePassed due -> now.isBefore(it.deadline()) ? ignore() : giveUp(it, recipient, now);
                };
            case Sending it ->
                switch (input) {
                    case OrderConfirmed again -> ignore();
                    case Further again -> ignore();
                    // What is under way cannot be called back, but it is not tried again: see askAgain.
                    case OrderCancelled order -> ignore();
                    case UserNews news -> ignore();
                    case MailAccepted result -> sent(it.notice(), now);
                    case MailRefused result -> fail(it.notice(), REFUSED_BY_MAIL_SERVER, now);
                    case MailPutOff result -> putOff(it, result, now);
                    case MailUnknown result -> become(it.later(now));
                    case UserNotFound reply -> awaitUser(it, recipient, now);
                    case DeadlinePassed due -> now.isBefore(it.deadline()) ? ignore() : askAgain(it, recipient, now);
                };
            case Sent it -> ignore();
            case Failed it -> ignore();
            case Skipped it ->
                switch (input) {
                    case OrderConfirmed again -> ignore();
                    case Further again -> ignore();
                    case OrderCancelled order -> ignore();
                    case UserNews news -> ignore();
                    // It was under way when the cancellation came, and the mail is out.
                    case MailAccepted result -> sent(it.notice(), now);
                    case MailResult late -> ignore();
                    case UserNotFound late -> ignore();
                    case DeadlinePassed late -> ignore();
                };
        };
    }

    private Notice notice(PaymentNews news, Recipient recipient) {
        return Notice.of(news, channel, recipient.referenceAndLocale(news.orderId()));
    }

    private Decision<Notification, Notify> tellUnlessOutdated(Notice notice, Recipient recipient, Instant now) {
        return recipient.isOutdated(notice) ? become(new Skipped(notice, now)) : tell(notice, recipient, now);
    }

    private Decision<Notification, Notify> sendAgain(SendAgain wish, Recipient recipient, Instant now) {
        var first = recipient.notification(wish.orderId(), wish.topic().copy(0));
        if (first == null
                || !(first instanceof Sent || first instanceof Failed)
                || recipient.isOutdated(first.notice())) {
            return Decision.reject(
                    "the email cannot be resent because it is still being sent or no longer applies to the order");
        }
        return recipient.isErased() || first.notice().reason() == CancellationReason.UNKNOWN_USER
                ? Decision.reject(
                        "the email cannot be resent because user %s has no email address".formatted(wish.userId()))
                : tell(first.notice().again(wish), recipient, now);
    }

    /** user-service does not know an unknown user: to wait for their address would be in vain. */
    private Decision<Notification, Notify> cancel(OrderCancelled order, Recipient recipient, Instant now) {
        var notice = Notice.of(order, channel);
        boolean isUnknown = order.reason() == CancellationReason.UNKNOWN_USER;
        return isUnknown && !recipient.isErased() ? fail(notice, UNKNOWN_USER, now) : tell(notice, recipient, now);
    }

    private Decision<Notification, Notify> tell(Notice notice, Recipient recipient, Instant now) {
        if (recipient.isErased()) {
            return fail(notice, ERASED_USER, now);
        }
        return notice.channel() == Channel.RECORD ? sent(notice, now) : send(Sending.first(notice, now));
    }

    /** The reply does not tell an erased user from an unknown one, so this waits for the event that does. */
    private Decision<Notification, Notify> awaitUser(Sending it, Recipient recipient, Instant now) {
        if (recipient.isOutdated(it.notice())) {
            return skip(it, now);
        }
        return recipient.isErased()
                ? fail(it.notice(), ERASED_USER, now)
                : become(new WaitingForAddress(it.notice(), now, now.plus(addressDeadline)));
    }

    private Decision<Notification, Notify> giveUp(WaitingForAddress it, Recipient recipient, Instant now) {
        return recipient.contact() instanceof Contact.Unknown
                ? fail(it.notice(), NO_ADDRESS, now)
                : tell(it.notice(), recipient, now);
    }

    private Decision<Notification, Notify> askAgain(Sending it, Recipient recipient, Instant now) {
        if (recipient.isOutdated(it.notice())) {
            return skip(it, now);
        }
        return recipient.isErased() ? fail(it.notice(), ERASED_USER, now) : send(it.again(now));
    }

    private static Decision<Notification, Notify> putOff(Sending it, MailPutOff result, Instant now) {
        if (it.isPutOffForTooLong(now)) {
            return fail(it.notice(), REFUSED_BY_MAIL_SERVER, now);
        }
        return become(result.isAccountRefused() ? it.accountRefused(now) : it.putOff(now));
    }

    private static Decision<Notification, Notify> send(Sending it) {
        return become(it).perform(new Notify(it.notice(), it.since(), it.attempts() > 0));
    }

    private static Decision<Notification, Notify> sent(Notice it, Instant now) {
        return end(
                new Sent(it, now),
                template -> new NotificationSent(it.id(), it.orderId(), it.userId(), it.channel(), template));
    }

    private static Decision<Notification, Notify> fail(Notice it, NotificationFailure reason, Instant now) {
        return end(
                new Failed(it, reason, now),
                template -> new NotificationFailed(it.id(), it.orderId(), it.userId(), it.channel(), template, reason));
    }

    private static Decision<Notification, Notify> end(Notification it, Function<Template, NotificationEvent> event) {
        return it.notice()
                .topic()
                .published()
                .map(template -> become(it).publish(event.apply(template), 1, it.since()))
                .orElse(become(it));
    }

    private static Decision<Notification, Notify> skip(Notification it, Instant now) {
        return become(new Skipped(it.notice(), now));
    }

    private static Decided<Notification, Notify> become(Notification next) {
        return Decision.become(next);
    }

    private static Decision<Notification, Notify> impossible(MailResult result, String because) {
        return Decision.reject("%s for the %s email of order %s was rejected: %s"
                .formatted(Decision.describe(result), result.topic(), result.orderId(), because));
    }
}
