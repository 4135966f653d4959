package dev.warren.system.simulation;

import dev.warren.events.NotificationId;
import dev.warren.events.UserId;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Effects;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.Notify;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.domain.SendMail;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.Fault;
import dev.warren.system.check.Evidence.ReceivedEmails;
import dev.warren.system.check.Evidence.ReceivedEmails.Mail;
import dev.warren.system.simulation.Coverage.Noted;
import dev.warren.users.domain.Profile;
import dev.warren.users.domain.User;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The lookup of the user and the mail server, as notification-service sees them. */
final class SimulatedMail implements Effects<NotificationInput, Notify> {

    private final Chance chance;
    private final RecipientTable recipients;
    private final Map<UserId, User> users;
    private final List<Mail> mails = new ArrayList<>();
    private final Set<String> refused = new HashSet<>();
    private final Map<NotificationId, Integer> asked = new HashMap<>();
    private final Function<SendMail, String> messageId;

    SimulatedMail(Chance chance, Tables tables, Function<SendMail, String> messageId) {
        this.messageId = messageId;
        this.chance = chance;
        this.recipients = tables.recipients;
        this.users = tables.accounts.users;
    }

    ReceivedEmails receivedEmails() {
        int windows = asked.values().stream().mapToInt(times -> times - 1).sum();
        return new ReceivedEmails(mails, refused, windows);
    }

    /** Counts the sends of each email before its acceptance is recorded. Duplicates in that period are unavoidable. */
    Decider<UserId, Recipient, NotificationInput, Notify> noting(
            Decider<UserId, Recipient, NotificationInput, Notify> decider) {
        return new Noted<>(decider, (state, input, now, decision) -> {
            if (decision instanceof Decision.Decided<Recipient, Notify> decided) {
                decided.effects().stream()
                        .filter(mail ->
                                !(recipients.notifications.get(mail.notice().id()) instanceof Notification.Sent))
                        .forEach(mail -> asked.merge(mail.notice().id(), 1, Integer::sum));
            }
        });
    }

    @Override
    public NotificationInput perform(Notify effect) {
        User user = users.get(effect.notice().userId());
        Profile profile = user == null ? null : user.profile();
        return profile == null ? effect.userNotFound() : send(effect.to(profile.name(), profile.email()));
    }

    private NotificationInput send(SendMail mail) {
        if (chance.happens(Fault.MAIL_PUT_OFF)) {
            return mail.unknown();
        }
        if (chance.happens(Fault.MAIL_REFUSED)) {
            refused.add(mail.messageId());
            return mail.refused();
        }
        take(mail);
        return chance.happens(Fault.MAIL_REPLY_LOST) ? mail.unknown() : mail.accepted();
    }

    private void take(SendMail mail) {
        var notice = mail.notice();
        mails.add(new Mail(
                messageId.apply(mail),
                mail.email(),
                notice.orderId().value(),
                notice.topic().kind().name()));
    }
}
