package dev.warren.notifications;

import dev.warren.events.Address;
import dev.warren.events.CancellationReason;
import dev.warren.events.Channel;
import dev.warren.events.ExactRate;
import dev.warren.events.NotificationFailure;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.ShippedUnits;
import dev.warren.events.StockUnits;
import dev.warren.events.Tracking;
import dev.warren.events.UserId;
import dev.warren.messaging.Decision.Decided;
import dev.warren.notifications.domain.Contact;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.Notification.Failed;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Notification.Sent;
import dev.warren.notifications.domain.Notification.Skipped;
import dev.warren.notifications.domain.Notification.WaitingForAddress;
import dev.warren.notifications.domain.NotificationDecider;
import dev.warren.notifications.domain.NotificationInput.ContactHeard;
import dev.warren.notifications.domain.NotificationInput.DeadlinePassed;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.NotificationInput.UserErased;
import dev.warren.notifications.domain.Notify;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.domain.SendMail;
import dev.warren.notifications.domain.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Ada, her order, and what can have become of telling her about it. */
public final class Fixtures {

    public static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
    public static final Instant LATER = START.plusSeconds(10);
    public static final Duration ADDRESS_DEADLINE = Duration.ofMinutes(1);

    public static final UserId ADA = UserId.parse("019a0b1c-0000-7000-8000-000000000001");
    public static final OrderId ORDER = OrderId.parse("019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071");
    public static final Money TOTAL = Money.parse("EUR 42.50");
    public static final Contact.Known ADDRESS = new Contact.Known("Ada Lovelace", "ada@example.org", 1);

    public static final OrderConfirmed CONFIRMED = new OrderConfirmed(ORDER, ADA, TOTAL);
    public static final OrderCancelled CANCELLED = cancelled(CancellationReason.PAYMENT_DECLINED);
    public static final ContactHeard REGISTERED = new ContactHeard(ADA, ADDRESS);
    public static final UserErased ERASED = new UserErased(ADA);
    public static final DeadlinePassed DEADLINE = new DeadlinePassed(ORDER, ADA, Topic.ORDER_CONFIRMED);

    public static final Notice CONFIRMATION = Notice.of(CONFIRMED, Channel.EMAIL);
    public static final Notice CANCELLATION = Notice.of(CANCELLED, Channel.EMAIL);
    public static final SendMail MAIL = mail(CONFIRMATION, START);
    public static final SendMail RETRY = new SendMail(CONFIRMATION, MAIL.name(), MAIL.email(), START, true);

    public static final Notify NOTIFY = new Notify(CONFIRMATION, START, false);

    public static final OrderConfirmed OTHER_CONFIRMED =
            new OrderConfirmed(OrderId.parse("019a0b1c-2d3f-7f40-8a1b-2c3d4e5f6072"), ADA, TOTAL);

    public static final String REFERENCE = "A-1001";
    public static final UUID ADDRESS_ID = UUID.fromString("5b0c7f0e-6d0a-4c57-9f6b-0a1b2c3d4e5f");
    public static final Address DELIVERY_ADDRESS =
            new Address("Ada King", null, "Lindenstraße 5", null, "10115", "Berlin", null, "DE", null);
    public static final Tracking TRACKING =
            new Tracking("DHL", "0034", "https://carrier.example/track?id=0034&lang=en");
    public static final List<ShippedUnits> PARCEL =
            List.of(new ShippedUnits(1, "TEA", "Green tea", 2), new ShippedUnits(2, "MUG", null, 1));
    public static final StockUnits UNITS =
            new StockUnits(1, List.of(new StockUnits.Article("TEA", 1, 2), new StockUnits.Article("MUG", 0, 1)));

    private Fixtures() {}

    public static OrderLine goods(
            String sku, @Nullable String name, int quantity, String unitPrice, @Nullable String rate) {
        ExactRate exact = rate == null ? null : ExactRate.parse(rate);
        return new OrderLine(OrderLine.Kind.GOODS, sku, name, quantity, Money.parse(unitPrice), null, exact, null);
    }

    public static OrderEvent.OrderConfirmed receipt(@Nullable String locale, List<OrderLine> lines) {
        Money total = OrderLines.total(lines);
        return new OrderEvent.OrderConfirmed(
                ORDER, ADA, total, OrderLines.items(lines), "DE", REFERENCE, locale, ADDRESS_ID, lines);
    }

    public static OrderEvent.OrderShipped shipped(Tracking tracking) {
        return new OrderEvent.OrderShipped(ORDER, ADA, TOTAL, 1, PARCEL, tracking, UNITS, REFERENCE, null, ADDRESS_ID);
    }

    public static OrderEvent.ShipmentCorrected corrected(Tracking tracking) {
        return new OrderEvent.ShipmentCorrected(ORDER, ADA, TOTAL, 1, PARCEL, tracking, REFERENCE, null, ADDRESS_ID);
    }

    /** Returns the email that an event causes if it is the first of its order. */
    public static Notice noticeOf(Object event) {
        var decider = new NotificationDecider(Channel.EMAIL, ADDRESS_DEADLINE);
        var decided = (Decided<Recipient, Notify>) decider.decide(null, decider.toInput(event, 3), START);
        return decided.state().notifications().values().iterator().next().notice();
    }

    public static SendMail mail(Notice notice, Instant since) {
        return new SendMail(notice, ADDRESS.name(), ADDRESS.email(), since);
    }

    /** Ada's other order, a millisecond younger. */
    public static Notice otherConfirmation() {
        return Notice.of(OTHER_CONFIRMED, Channel.EMAIL);
    }

    public static OrderCancelled cancelled(CancellationReason reason) {
        return new OrderCancelled(ORDER, ADA, TOTAL, reason);
    }

    public static Recipient ada(Contact contact, Notification... notifications) {
        var ada = Recipient.unknown(ADA).with(contact);
        for (var notification : List.of(notifications)) {
            ada = ada.with(notification);
        }
        return ada;
    }

    public static Recipient adaWithAddress(Notification... notifications) {
        return ada(ADDRESS, notifications);
    }

    public static Recipient adaWithoutAddress(Notification... notifications) {
        return ada(new Contact.Unknown(), notifications);
    }

    public static Recipient adaErased(Notification... notifications) {
        return ada(new Contact.Erased(), notifications);
    }

    public static WaitingForAddress waiting(Notice notice) {
        return new WaitingForAddress(notice, START, START.plus(ADDRESS_DEADLINE));
    }

    public static Sending sending(Notice notice) {
        return Sending.first(notice, START);
    }

    public static Sent sent(Notice notice) {
        return new Sent(notice, START);
    }

    public static Failed failed(Notice notice) {
        return new Failed(notice, NotificationFailure.NO_ADDRESS, START);
    }

    public static Skipped skipped(Notice notice) {
        return new Skipped(notice, START);
    }
}
