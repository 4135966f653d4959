package dev.warren.notifications.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.Event;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.messaging.PublishedEvent;
import dev.warren.notifications.Fixtures;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Notification.Sent;
import dev.warren.notifications.domain.Notification.WaitingForAddress;
import dev.warren.notifications.domain.NotificationInput.AboutOrder;
import dev.warren.notifications.domain.NotificationInput.ContactHeard;
import dev.warren.notifications.domain.NotificationInput.DeadlinePassed;
import dev.warren.notifications.domain.NotificationInput.MailAccepted;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.NotificationInput.UserNews;
import dev.warren.notifications.domain.Step.Fate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One user with two orders, a mail server, and everything that is under way between them. */
final class NotificationWorld {

    static final List<OrderId> ORDERS = List.of(
            OrderId.parse("019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071"),
            OrderId.parse("019a0b1c-2d3f-7f40-8a1b-2c3d4e5f6072"));

    private static final int ENOUGH = 20;

    private final NotificationDecider decider;
    private final Map<NotificationId, Notification> stored = new HashMap<>();
    private final List<Notify> mails = new ArrayList<>();
    private final List<NotificationInput> results = new ArrayList<>();
    private final Map<NotificationId, PublishedEvent> said = new HashMap<>();
    private final Set<NotificationId> heard = new HashSet<>();
    private final Set<NotificationId> delivered = new HashSet<>();
    private final Set<NotificationId> known = new HashSet<>();
    private boolean erased;
    private Contact contact;
    private Instant now = Fixtures.START;

    NotificationWorld(Channel channel) {
        decider = new NotificationDecider(channel, Fixtures.ADDRESS_DEADLINE);
    }

    void happens(Step step) {
        var order = ORDERS.get(step.pick() % ORDERS.size());
        switch (step.kind()) {
            case REGISTER -> contact(Fixtures.ADDRESS);
            case UPDATE -> contact(new Contact.Known("Ada King", "king@example.org", 2));
            case ERASE -> {
                erased = true;
                input(Fixtures.ERASED);
            }
            case CONFIRM -> confirm(order);
            case CANCEL -> cancel(order, CancellationReason.BY_CUSTOMER);
            case CANCEL_UNKNOWN_USER -> cancel(order, CancellationReason.UNKNOWN_USER);
            case MAIL -> {
                if (!mails.isEmpty()) {
                    deliver(mails.get(step.pick() % mails.size()), step.fate());
                }
            }
            case RESULT -> {
                if (!results.isEmpty()) {
                    result(results.get(step.pick() % results.size()));
                }
            }
            case TIME -> now = now.plus(step.time());
            case DEADLINE -> input(new DeadlinePassed(order, Fixtures.ADA, template(step)));
        }
    }

    private static Topic template(Step step) {
        return step.pick() % 4 < 2 ? Topic.ORDER_CONFIRMED : Topic.ORDER_CANCELLED;
    }

    private void contact(Contact.Known heard) {
        input(new ContactHeard(Fixtures.ADA, heard));
    }

    private void result(NotificationInput result) {
        if (result instanceof MailAccepted accepted) {
            known.add(Notice.id(accepted.orderId(), accepted.topic()));
        }
        input(result);
    }

    private void confirm(OrderId order) {
        heard.add(Notice.id(order, Topic.ORDER_CONFIRMED));
        input(new OrderConfirmed(order, Fixtures.ADA, Fixtures.TOTAL));
    }

    private void cancel(OrderId order, CancellationReason reason) {
        heard.add(Notice.id(order, Topic.ORDER_CANCELLED));
        input(new OrderCancelled(order, Fixtures.ADA, Fixtures.TOTAL, reason));
    }

    /** Every deadline passes in time, and the mail server takes what it is given. */
    void calmsDown() {
        int rounds = 0;
        for (var next = nextOpen(); next != null; next = nextOpen()) {
            assertThat(++rounds).as("rounds until all is told").isLessThan(ENOUGH);
            var deadline = deadline(next);
            now = now.isAfter(deadline) ? now : deadline;
            int before = mails.size();
            input(new DeadlinePassed(
                    next.notice().orderId(), Fixtures.ADA, next.notice().topic()));
            if (mails.size() > before) {
                deliver(mails.getLast(), Fate.ACCEPTED);
                result(results.getLast());
            }
            assertThat(stored.get(next.id())).as("after its deadline").isNotEqualTo(next);
        }
    }

    private Notification nextOpen() {
        return stored.values().stream()
                .filter(it -> deadline(it) != null)
                .min(Comparator.comparing(NotificationWorld::deadline).thenComparing(Notification::id))
                .orElse(null);
    }

    private static Instant deadline(Notification notification) {
        return switch (notification) {
            case WaitingForAddress it -> it.deadline();
            case Sending it -> it.deadline();
            default -> null;
        };
    }

    Map<NotificationId, Notification> notifications() {
        return Map.copyOf(stored);
    }

    /** The outcomes of orders that were heard of. */
    Set<NotificationId> heard() {
        return Set.copyOf(heard);
    }

    boolean isDelivered(NotificationId id) {
        return delivered.contains(id);
    }

    /** Whether the service was told that the mail server has it. */
    boolean isKnownToBeDelivered(NotificationId id) {
        return known.contains(id);
    }

    Map<NotificationId, PublishedEvent> said() {
        return Map.copyOf(said);
    }

    private void deliver(Notify effect, Fate fate) {
        SendMail mail = effect.to("Ada", "ada@example.org");
        switch (fate) {
            case USER_NOT_FOUND -> results.add(effect.userNotFound());
            case LOOKUP_FAILED -> results.add(effect.postponed());
            case ACCEPTED -> results.add(mail.accepted());
            case REFUSED -> results.add(mail.refused());
            case NOT_NOW -> results.add(mail.unknown());
            case PUT_OFF -> results.add(mail.putOff());
            case REPLY_LOST -> results.add(mail.unknown());
        }
        if (fate == Fate.ACCEPTED || fate == Fate.REPLY_LOST) {
            delivered.add(mail.notice().id());
        }
    }

    private void input(NotificationInput input) {
        var before = loadedFor(input);
        switch (decider.decide(before, input, now)) {
            case Ignored<Recipient, Notify> nothing -> {}
            case Contradiction<Recipient, Notify> it -> throw new AssertionError(it.reason());
            case Decided<Recipient, Notify> it -> {
                it.effects().forEach(mail -> checkMail(mail));
                contact = it.state().contact();
                stored.putAll(it.state().notifications());
                mails.addAll(it.effects());
                it.published().forEach(this::hear);
            }
        }
        boolean waits = stored.values().stream().anyMatch(WaitingForAddress.class::isInstance);
        assertThat(waits && (contact instanceof Contact.Known || erased))
                .as("waits in vain")
                .isFalse();
    }

    /** Only what the database would load for it. */
    private Recipient loadedFor(NotificationInput input) {
        if (contact == null) {
            return null;
        }
        var loaded = Fixtures.ada(contact);
        for (var it : stored.values()) {
            boolean isAskedFor = switch (input) {
                case UserNews news -> it instanceof WaitingForAddress;
                case AboutOrder about -> it.notice().orderId().equals(about.orderId());
            };
            loaded = isAskedFor ? loaded.with(it) : loaded;
        }
        return loaded;
    }

    private void checkMail(Notify mail) {
        var notice = mail.notice();
        assertThat(stored.get(notice.id()) instanceof Sent).as("mailed again").isFalse();
        assertThat(notice.topic().equals(Topic.ORDER_CONFIRMED)
                        && heard.contains(Notice.id(notice.orderId(), Topic.ORDER_CANCELLED)))
                .as("a confirmation after the cancellation")
                .isFalse();
        assertThat(erased).as("a mail to an erased user").isFalse();
    }

    private void hear(PublishedEvent event) {
        var subject = new NotificationId(((Event) event.event()).subject());
        assertThat(event.sequence()).as("sequence").isEqualTo(1);
        assertThat(said.put(subject, event)).as("said before").isNull();
    }
}
