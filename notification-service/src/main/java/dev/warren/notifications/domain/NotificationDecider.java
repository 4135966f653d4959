package dev.warren.notifications.domain;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.Channel;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderEvent;
import dev.warren.events.PaymentStep;
import dev.warren.events.UserEvent;
import dev.warren.events.UserId;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.notifications.domain.Details.Shipment;
import dev.warren.notifications.domain.NotificationInput.AboutMail;
import dev.warren.notifications.domain.NotificationInput.ContactHeard;
import dev.warren.notifications.domain.NotificationInput.Further;
import dev.warren.notifications.domain.NotificationInput.OrderCancelled;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.NotificationInput.PaymentNews;
import dev.warren.notifications.domain.NotificationInput.RefundCancelled;
import dev.warren.notifications.domain.NotificationInput.Shipped;
import dev.warren.notifications.domain.NotificationInput.UserErased;
import dev.warren.notifications.domain.NotificationInput.UserNotFound;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Takes each input to the notifications that it is about; {@link NotificationTable} decides what becomes of each. */
public final class NotificationDecider implements Decider<UserId, Recipient, NotificationInput, Notify> {

    private final NotificationTable table;

    public NotificationDecider(Channel channel, Duration addressDeadline) {
        this.table = new NotificationTable(channel, addressDeadline);
    }

    @Override
    public NotificationInput toInput(Object event, long sequence) {
        return toInput(event, sequence, Map.of());
    }

    @Override
    public NotificationInput toInput(Object event, long sequence, Map<String, String> headers) {
        return switch (event) {
            case UserEvent.UserRegistered it ->
                new ContactHeard(it.userId(), new Contact.Known(it.name(), it.email(), sequence));
            case UserEvent.UserUpdated it ->
                new ContactHeard(it.userId(), new Contact.Known(it.name(), it.email(), sequence));
            case UserEvent.UserErased it -> new UserErased(it.userId());
            case OrderEvent.OrderConfirmed it ->
                new OrderConfirmed(
                        it.orderId(),
                        it.userId(),
                        it.total(),
                        Objects.requireNonNullElse(it.items(), List.of()),
                        new Details(it.lines(), it.reference(), it.locale(), it.addressId(), null));
            case OrderEvent.OrderCancelled it ->
                new OrderCancelled(
                        it.orderId(),
                        it.userId(),
                        it.total(),
                        it.reason(),
                        Boolean.TRUE.equals(it.byStaff()),
                        refusalCode(headers),
                        Details.of(it.reference(), it.locale()));
            case OrderEvent.OrderShipped it -> {
                var shipment = new Shipment(it.shipment(), it.items(), it.tracking(), false);
                var details = new Details(null, it.reference(), it.locale(), it.addressId(), shipment);
                yield shipped(it, sequence, it.total(), details);
            }
            case OrderEvent.ShipmentCorrected it -> {
                var shipment = new Shipment(it.shipment(), it.items(), it.tracking(), true);
                var details = new Details(null, it.reference(), it.locale(), it.addressId(), shipment);
                yield shipped(it, sequence, it.total(), details);
            }
            case OrderEvent.FreeOrderConfirmed it ->
                new OrderConfirmed(it.orderId(), it.userId(), it.total(), it.items());
            case OrderEvent.FreeOrderCancelled it ->
                new OrderCancelled(
                        it.orderId(),
                        it.userId(),
                        it.total(),
                        it.reason(),
                        Boolean.TRUE.equals(it.byStaff()),
                        refusalCode(headers));
            case PaymentStep.PaymentSettling it ->
                new PaymentNews(
                        it.orderId(),
                        it.userId(),
                        new Topic(Topic.Kind.PAYMENT_SETTLING, sequence, 0),
                        it.amount(),
                        null,
                        Details.of(it.reference(), it.locale()));
            case PaymentStep.RefundSucceeded it ->
                refund(it, Topic.Kind.REFUND_SUCCEEDED, sequence, it.providerReference());
            case PaymentStep.RefundFailed it -> refund(it, Topic.Kind.REFUND_FAILED, sequence, it.providerReference());
            case PaymentStep.RefundCancelled it ->
                new RefundCancelled(
                        it.orderId(),
                        it.userId(),
                        new Topic(Topic.Kind.REFUND_FAILED, sequence, 0),
                        it.amount(),
                        it.providerReference());
            default ->
                throw new IllegalArgumentException("notification-service does not consume "
                        + event.getClass().getSimpleName()
                        + "; it consumes only user events, OrderConfirmed, OrderCancelled, OrderShipped,"
                        + " ShipmentCorrected, FreeOrderConfirmed, FreeOrderCancelled, PaymentSettling,"
                        + " RefundSucceeded, RefundFailed and RefundCancelled");
        };
    }

    /** A malformed header counts as missing, so that the customer still gets an email. */
    private static @Nullable String refusalCode(Map<String, String> headers) {
        String code = headers.get(ApprovalEvent.REFUSAL_CODE_HEADER);
        return code != null && code.matches(ApprovalEvent.NAME) ? code : null;
    }

    private static NotificationInput shipped(OrderEvent it, long sequence, Money total, Details details) {
        return new Shipped(it.orderId(), it.userId(), new Topic(Topic.Kind.ORDER_SHIPPED, sequence, 0), total, details);
    }

    private static NotificationInput refund(PaymentStep it, Topic.Kind kind, long sequence, @Nullable String refund) {
        var topic = new Topic(kind, sequence, 0);
        return new PaymentNews(it.orderId(), it.userId(), topic, it.amount(), refund, Details.NONE);
    }

    @Override
    public UserId key(NotificationInput input) {
        return input.userId();
    }

    @Override
    public Decision<Recipient, Notify> decide(@Nullable Recipient state, NotificationInput input, Instant now) {
        var recipient = state == null ? Recipient.unknown(input.userId()) : state;
        return switch (input) {
            case ContactHeard news ->
                tellWaiting(recipient.with(recipient.contact().hear(news.contact())), news, now);
            case UserErased news -> tellWaiting(recipient.with(new Contact.Erased()), news, now);
            case OrderConfirmed order ->
                tell(recipient, List.of(Notice.id(order.orderId(), Topic.ORDER_CONFIRMED)), order, now);
            case OrderCancelled order -> tell(recipient, touchedBy(order, recipient), order, now);
            case Further mail -> tell(recipient, touchedBy(mail, recipient), mail, now);
            // The stored name and address may be those of a user whose erasure this database has missed.
            case UserNotFound reply ->
                tell(
                        recipient.with(recipient.contact().forgotten()),
                        List.of(Notice.id(reply.orderId(), reply.topic())),
                        reply,
                        now);
            case AboutMail mail -> tell(recipient, List.of(Notice.id(mail.orderId(), mail.topic())), mail, now);
        };
    }

    private Decision<Recipient, Notify> tellWaiting(Recipient recipient, NotificationInput input, Instant now) {
        return tell(
                recipient, recipient.waiting().stream().map(Notification::id).toList(), input, now);
    }

    /** The cancellation itself, and then the confirmation that it overtakes, if there is one. */
    private static List<NotificationId> touchedBy(OrderCancelled order, Recipient recipient) {
        var cancellation = Notice.id(order.orderId(), Topic.ORDER_CANCELLED);
        var confirmation = Notice.id(order.orderId(), Topic.ORDER_CONFIRMED);
        return recipient.notifications().containsKey(confirmation)
                ? List.of(cancellation, confirmation)
                : List.of(cancellation);
    }

    /** The email itself, and then those of its order that wait for an address, which it may make outdated. */
    private static List<NotificationId> touchedBy(Further mail, Recipient recipient) {
        var waiting = recipient.waiting().stream()
                .filter(it -> it.notice().orderId().equals(mail.orderId()))
                .map(Notification::id);
        return Stream.concat(Stream.of(Notice.id(mail.orderId(), mail.topic())), waiting)
                .distinct()
                .toList();
    }

    private Decision<Recipient, Notify> tell(
            Recipient recipient, List<NotificationId> touched, NotificationInput input, Instant now) {
        Decided<Recipient, Notify> all = Decision.become(recipient);
        for (var id : touched) {
            var it = all.state().notifications().get(id);
            switch (table.decide(it, input, all.state(), now)) {
                case Decided<Notification, Notify> one -> all = plus(all, one);
                case Ignored<Notification, Notify> nothing -> {}
                case Contradiction<Notification, Notify> contradiction -> {
                    return Decision.reject(contradiction.reason());
                }
            }
        }
        return all;
    }

    private static Decided<Recipient, Notify> plus(Decided<Recipient, Notify> all, Decided<Notification, Notify> one) {
        var said = new ArrayList<>(all.published());
        said.addAll(one.published());
        var effects = new ArrayList<>(all.effects());
        effects.addAll(one.effects());
        return Decided.of(all.state().with(one.state()), said, effects);
    }
}
