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
import dev.warren.notifications.domain.NotificationInput.UserNews;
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

    /** @param addressDeadline how long a notification waits for an address before it is given up */
    NotificationTable(Channel channel, Duration addressDeadline) {
        this.channel = channel;
        this.addressDeadline = addressDeadline;
    }

    /**
     * @param state null if there is no such notification yet
     * @param recipient with all that the input itself tells
     */
    Decision<Notification, SendMail> decide(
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
                    case PaymentNews news -> tellUnlessOutdated(Notice.of(news, channel), recipient, now);
                    case RefundCancelled news -> become(new Skipped(Notice.of(news, channel), now));
                    case SendAgain wish -> sendAgain(wish, recipient, now);
                    case UserNews news -> ignore();
                    case MailResult result -> impossible(result, "there is no such notification");
                    case DeadlinePassed late -> ignore();
                };
            case WaitingForAddress it ->
                switch (input) {
                    case OrderConfirmed again -> ignore();
                    case Further news -> recipient.isOutdated(it.notice()) ? skip(it, now) : ignore();
                    case OrderCancelled order -> recipient.isOutdated(it.notice()) ? skip(it, now) : ignore();
                    case UserNews news -> tell(it.notice(), recipient, now);
                    case MailResult result ->
                        impossible(result, "the notification is still waiting for an email address and was never sent");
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
                    case DeadlinePassed late -> ignore();
                };
        };
    }

    private Decision<Notification, SendMail> tellUnlessOutdated(Notice notice, Recipient recipient, Instant now) {
        return recipient.isOutdated(notice) ? become(new Skipped(notice, now)) : tell(notice, recipient, now);
    }

    private Decision<Notification, SendMail> sendAgain(SendAgain wish, Recipient recipient, Instant now) {
        var first = recipient.notification(wish.orderId(), wish.topic().copy(0));
        if (first == null
                || !(first instanceof Sent || first instanceof Failed)
                || recipient.isOutdated(first.notice())) {
            return Decision.reject(
                    "the email cannot be resent because it is still being sent or no longer applies to the order");
        }
        return recipient.contact() instanceof Contact.Known
                ? tell(first.notice().again(wish), recipient, now)
                : Decision.reject(
                        "the email cannot be resent because user %s has no email address".formatted(wish.userId()));
    }

    /** user-service does not know an unknown user: to wait for their address would be in vain. */
    private Decision<Notification, SendMail> cancel(OrderCancelled order, Recipient recipient, Instant now) {
        var notice = Notice.of(order, channel);
        boolean isUnknown = order.reason() == CancellationReason.UNKNOWN_USER;
        return isUnknown && !(recipient.contact() instanceof Contact.Erased)
                ? fail(notice, UNKNOWN_USER, now)
                : tell(notice, recipient, now);
    }

    private Decision<Notification, SendMail> tell(Notice notice, Recipient recipient, Instant now) {
        return switch (recipient.contact()) {
            case Contact.Unknown contact -> become(new WaitingForAddress(notice, now, now.plus(addressDeadline)));
            case Contact.Known contact ->
                notice.channel() == Channel.RECORD ? sent(notice, now) : send(Sending.first(notice, now), contact);
            case Contact.Erased contact -> fail(notice, ERASED_USER, now);
        };
    }

    private Decision<Notification, SendMail> giveUp(WaitingForAddress it, Recipient recipient, Instant now) {
        return recipient.contact() instanceof Contact.Unknown
                ? fail(it.notice(), NO_ADDRESS, now)
                : tell(it.notice(), recipient, now);
    }

    private Decision<Notification, SendMail> askAgain(Sending it, Recipient recipient, Instant now) {
        if (recipient.isOutdated(it.notice())) {
            return skip(it, now);
        }
        return switch (recipient.contact()) {
            case Contact.Known contact -> send(it.again(now), contact);
            case Contact.Erased contact -> fail(it.notice(), ERASED_USER, now);
            case Contact.Unknown contact -> tell(it.notice(), recipient, now);
        };
    }

    private static Decision<Notification, SendMail> putOff(Sending it, MailPutOff result, Instant now) {
        if (it.isPutOffForTooLong(now)) {
            return fail(it.notice(), REFUSED_BY_MAIL_SERVER, now);
        }
        return become(result.isAccountRefused() ? it.accountRefused(now) : it.putOff(now));
    }

    private static Decision<Notification, SendMail> send(Sending it, Contact.Known contact) {
        return become(it)
                .perform(new SendMail(it.notice(), contact.name(), contact.email(), it.since(), it.attempts() > 0));
    }

    private static Decision<Notification, SendMail> sent(Notice it, Instant now) {
        return end(
                new Sent(it, now),
                template -> new NotificationSent(it.id(), it.orderId(), it.userId(), it.channel(), template));
    }

    private static Decision<Notification, SendMail> fail(Notice it, NotificationFailure reason, Instant now) {
        return end(
                new Failed(it, reason, now),
                template -> new NotificationFailed(it.id(), it.orderId(), it.userId(), it.channel(), template, reason));
    }

    private static Decision<Notification, SendMail> end(Notification it, Function<Template, NotificationEvent> event) {
        return it.notice()
                .topic()
                .published()
                .map(template -> become(it).publish(event.apply(template), 1, it.since()))
                .orElse(become(it));
    }

    private static Decision<Notification, SendMail> skip(Notification it, Instant now) {
        return become(new Skipped(it.notice(), now));
    }

    private static Decided<Notification, SendMail> become(Notification next) {
        return Decision.become(next);
    }

    private static Decision<Notification, SendMail> impossible(MailResult result, String because) {
        return Decision.reject("%s for the %s email of order %s was rejected: %s"
                .formatted(Decision.describe(result), result.topic(), result.orderId(), because));
    }
}
