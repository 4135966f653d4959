package dev.warren.system.simulation;

import dev.warren.events.ApprovalEvent;
import dev.warren.events.NotificationEvent;
import dev.warren.events.OrderEvent;
import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentStep;
import dev.warren.events.ShopEvents;
import dev.warren.events.UserEvent;
import dev.warren.internal.events.Message;
import dev.warren.notifications.domain.Contact;
import dev.warren.notifications.domain.Notification;
import dev.warren.orders.saga.Order;
import dev.warren.payments.domain.Owed;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.provider.Refund;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Evidence.Broker;
import dev.warren.system.check.Evidence.Instances;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.collect.EventContents;
import dev.warren.users.domain.Reservation;
import dev.warren.users.domain.User;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Collects the state of a simulation as evidence for the consistency checker. */
final class Witness {

    private final Shop world;
    private final Tables tables;

    Witness(Shop world) {
        this.world = world;
        this.tables = world.tables;
    }

    Evidence evidence() {
        var deadlines = world.setting.deadlines();
        Duration lifetime = world.age().plus(Duration.ofMinutes(1));
        // An outage is late itself, and moves the deadline by as much.
        Duration slack = world.outages().multipliedBy(2).plus(Duration.ofSeconds(15));
        var limits = new Limits(
                deadlines.creditDeadline(),
                deadlines.paymentDeadline(),
                world.approvers.map(it -> it.setting.approvalDeadline()).orElse(null),
                slack,
                lifetime,
                Duration.ofMinutes(1),
                Duration.ZERO,
                world.cancellationWindow,
                true);
        return new Evidence(
                world.clock.instant(),
                limits,
                Optional.of(world.calls),
                books(),
                traffic(),
                Optional.of(seen()),
                Optional.of(world.mail.receivedEmails()),
                Optional.of(new Instances(world.views().keySet(), world.views(), List.of())),
                Optional.empty());
    }

    private Ledger books() {
        return new Ledger(
                tables.orders.rows.values().stream().map(Witness::order).toList(),
                tables.accounts.users.values().stream().map(Witness::account).toList(),
                tables.accounts.reservations.values().stream()
                        .map(Witness::reservation)
                        .toList(),
                tables.payments.rows.values().stream().map(Witness::payment).toList(),
                world.provider.ledger(),
                tables.recipients.contacts.entrySet().stream()
                        .map(entry -> recipient(entry.getKey().value(), entry.getValue()))
                        .toList(),
                tables.recipients.notifications.values().stream()
                        .map(Witness::notification)
                        .toList(),
                List.copyOf(tables.orders.timelines));
    }

    private static Ledger.Order order(Order order) {
        Order.Refusal refusal = order.refusal();
        return new Ledger.Order(
                order.id().value(),
                order.purchase().userId().value(),
                amount(order.purchase().total()),
                order.purchase().idempotencyKey(),
                order.status().name(),
                order instanceof Order.Cancelled it ? it.reason().name() : null,
                order instanceof Order.Cancelled it ? it.outstanding().name() : null,
                order.progress().sequence(),
                order instanceof Order.Open it ? it.deadline() : null,
                order instanceof Order.AwaitingApproval it ? String.join(",", it.pending()) : null,
                refusal == null ? null : String.join(",", refusal.approvers()),
                refusal == null ? null : refusal.code(),
                order.confirmedAt());
    }

    private static Ledger.Account account(User user) {
        return new Ledger.Account(
                user.id().value(),
                amount(user.credit().limitOrZero()),
                amount(user.credit().reserved()),
                user.profile() == null,
                user.sequence());
    }

    private static Ledger.Reservation reservation(Reservation it) {
        return switch (it) {
            case Reservation.Reserved reserved -> reservation(it, "RESERVED", amount(reserved.amount()));
            case Reservation.Waived waived -> reservation(it, "WAIVED", amount(waived.amount()));
            case Reservation.Paid paid -> reservation(it, "PAID", amount(paid.amount()));
            case Reservation.Refused refused -> reservation(it, "REFUSED", null);
            case Reservation.Released released -> reservation(it, "RELEASED", amount(released.amount()));
            case Reservation.Tombstone tombstone -> reservation(it, "TOMBSTONE", null);
        };
    }

    private static Ledger.Reservation reservation(Reservation it, String status, @Nullable Amount amount) {
        return new Ledger.Reservation(it.orderId().value(), it.userId().value(), status, amount);
    }

    private static Ledger.Payment payment(Payment payment) {
        var billed = payment instanceof Payment.Billed it ? it.bill() : null;
        return new Ledger.Payment(
                billed == null ? null : billed.paymentId().value(),
                payment.orderId().value(),
                billed == null ? null : amount(billed.amount()),
                PaymentStatus.of(payment).name(),
                payment instanceof Payment.Declined it ? it.reason().name() : null,
                switch (payment) {
                    case Payment.Captured it -> it.receipt().capture();
                    case Payment.Declined it -> it.reference();
                    default -> null;
                },
                payment instanceof Payment.Captured it ? it.receipt().refund() : null,
                payment instanceof Payment.Captured it ? returned(it) : null,
                // The staff pay again what they cancel of a cancellation's refund, so nothing may be kept.
                null,
                payment instanceof Payment.Captured it ? refunds(it) : null,
                Owed.needsOperator(payment));
    }

    private static Map<String, Long> refunds(Payment.Captured payment) {
        return payment.returns().refunds().stream()
                .filter(it -> it.status() != Refund.RefundStatus.WITHDRAWN)
                .filter(it -> it.status() != Refund.RefundStatus.CANCELLED)
                .collect(Collectors.toMap(Refund::key, it -> it.amount().getAmountMinorLong()));
    }

    /** Null unless more has happened than the one whole refund of a cancellation. */
    private static @Nullable Long returned(Payment.Captured it) {
        Money total = it.bill().amount();
        var whole = new Refund(
                it.bill().refundKey(),
                total,
                Refund.RefundStatus.SUCCEEDED,
                it.receipt().refund());
        boolean isUsual = it.returns().disputes().isEmpty()
                && it.returns().refunds().stream().allMatch(whole::equals);
        return isUsual ? null : total.minus(it.left()).getAmountMinorLong();
    }

    private static Ledger.Recipient recipient(UUID user, Contact contact) {
        return new Ledger.Recipient(
                user, contact instanceof Contact.Known it ? it.email() : null, contact instanceof Contact.Erased);
    }

    private static Ledger.Notification notification(Notification it) {
        String status = switch (it) {
            case Notification.WaitingForAddress waiting -> "WAITING_FOR_ADDRESS";
            case Notification.Sending sending -> "SENDING";
            case Notification.Sent sent -> "SENT";
            case Notification.Failed failed -> "FAILED";
            case Notification.Skipped skipped -> "SKIPPED";
        };
        long serial = it.notice().topic().serial();
        return new Ledger.Notification(
                it.id().value(),
                it.notice().orderId().value(),
                it.notice().userId().value(),
                it.notice().topic().kind().name() + (serial == 0 ? "" : "#" + serial),
                status,
                it instanceof Notification.Failed failed ? failed.reason().name() : null);
    }

    private Traffic traffic() {
        Map<String, Set<String>> hears = new HashMap<>();
        Map<String, Set<UUID>> inboxes = new HashMap<>();
        Map<String, Set<UUID>> outboxes = new HashMap<>();
        world.databases().forEach((service, database) -> {
            inboxes.put(service, database.inbox);
            outboxes.put(service, database.outbox.keySet());
        });
        world.broker.queues().forEach(queue -> hears.put(queue.owner.name(), queue.owner.consumes()));
        return new Traffic(
                hears,
                world.broker.published().stream().map(this::event).toList(),
                inboxes,
                outboxes,
                world.broker.parked().stream()
                        .map(it -> new Traffic.Parked(it.service(), it.messageId(), it.reason()))
                        .toList(),
                world.broker.poison.stream()
                        .map(it -> new Traffic.Poison(it.service(), it.messageId()))
                        .toList());
    }

    /**
     * Uses an event's first version, even if a later copy was published sooner. Without one, it uses the published
     * event.
     */
    private Traffic.Event event(Message published) {
        Message message = world.databases().values().stream()
                .map(database -> database.said.get(published.id()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(published);
        var properties = message.properties();
        var headers = properties.getHeaders();
        Object event = world.events.read(properties.getType(), message.body());
        String type = ShopEvents.typeOf(event).name();
        UUID subject = ShopEvents.subject(event);
        Instant time = properties.getTimestamp().toInstant();
        if (event instanceof ApprovalEvent.ApprovalGranted it) {
            return Traffic.Event.ofApprover(message.id(), type, subject, time, it.approver(), null);
        }
        if (event instanceof ApprovalEvent.ApprovalRefused it) {
            return Traffic.Event.ofApprover(message.id(), type, subject, time, it.approver(), it.code());
        }
        Object cause = headers.get("cloudEvents:causationid");
        return new Traffic.Event(
                message.id(),
                type,
                subject,
                Long.parseLong(String.valueOf(headers.get("cloudEvents:sequence"))),
                time,
                ShopEvents.order(event).map(order -> order.value()).orElse(null),
                cause == null ? null : UUID.fromString(cause.toString()),
                Optional.ofNullable(money(event)).map(Witness::amount).orElse(null),
                reason(event),
                null,
                event instanceof OrderEvent.OrderCancelled it && Boolean.TRUE.equals(it.byStaff()),
                event instanceof PaymentEvent.PaymentDeclined it && Boolean.TRUE.equals(it.abandoned()),
                EventContents.of(event));
    }

    private static @Nullable Money money(Object event) {
        return switch (event) {
            case OrderEvent.OrderPlaced it -> it.total();
            case ApprovalEvent.ApprovalRequested it -> Objects.requireNonNullElse(it.orderTotal(), it.total());
            case OrderEvent.PaymentRequested it -> it.amount();
            case OrderEvent.OrderConfirmed it -> it.total();
            case OrderEvent.OrderCancelled it -> it.total();
            case OrderEvent.OrderShipped it -> it.total();
            case OrderEvent.ShipmentCorrected it -> it.total();
            case OrderEvent.ItemsReturned it -> it.total();
            case PaymentEvent it -> it.amount();
            case UserEvent.CreditReserved it -> Boolean.TRUE.equals(it.waived()) ? null : it.amount();
            case UserEvent.CreditReleased it -> it.amount();
            case UserEvent.CreditLimitChanged it -> it.creditLimit();
            default -> null;
        };
    }

    private static @Nullable String reason(Object event) {
        return switch (event) {
            case OrderEvent.OrderCancelled it -> it.reason().name();
            case PaymentEvent.PaymentDeclined it -> it.reason().name();
            case PaymentStep.ActionRequired it -> it.action().name();
            case PaymentStep.DisputeClosed it -> it.outcome().name();
            case UserEvent.CreditRefused it -> it.reason().name();
            case NotificationEvent.NotificationFailed it -> it.reason().name();
            default -> null;
        };
    }

    private static Amount amount(Money money) {
        return new Amount(money.getAmountMinorLong(), money.getCurrencyUnit().getCode());
    }

    /** As the management API would show it. */
    private Broker seen() {
        var shown = world.broker.queues().stream()
                .map(queue -> new Broker.Queue(queue.owner.queue(), queue.ready(), queue.unacknowledged()))
                .toList();
        var catalogue = new LinkedHashSet<Broker.Binding>();
        var there = new LinkedHashSet<Broker.Binding>();
        for (var queue : world.broker.queues()) {
            for (var binding : queue.owner.bindings()) {
                var it = new Broker.Binding(binding.exchange(), queue.owner.queue(), binding.routingKey());
                catalogue.add(it);
                if (world.broker.isBound(queue, binding.routingKey())) {
                    there.add(it);
                }
            }
        }
        return new Broker(shown, there, catalogue);
    }
}
