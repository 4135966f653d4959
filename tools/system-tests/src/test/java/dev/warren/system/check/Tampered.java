package dev.warren.system.check;

import dev.warren.system.check.Evidence.Broker;
import dev.warren.system.check.Evidence.Instances;
import dev.warren.system.check.Evidence.ReceivedEmails;
import dev.warren.system.check.Evidence.ReceivedEmails.Mail;
import dev.warren.system.check.Evidence.Resource;
import dev.warren.system.check.Ledger.Account;
import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Line;
import dev.warren.system.check.Ledger.Notification;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Ledger.Recipient;
import dev.warren.system.check.Ledger.Reservation;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import dev.warren.system.check.Traffic.Poison;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A copy of evidence that may be changed, and made evidence again. */
public final class Tampered {

    public Limits limits = Limits.DEFAULT;
    public final List<Call> calls = new ArrayList<>();
    public final List<Order> orders = new ArrayList<>();
    public final List<Account> accounts = new ArrayList<>();
    public final List<Reservation> reservations = new ArrayList<>();
    public final List<Payment> payments = new ArrayList<>();
    public final List<Entry> ledger = new ArrayList<>();
    public final List<Recipient> recipients = new ArrayList<>();
    public final List<Notification> notifications = new ArrayList<>();
    public final List<Line> timelines = new ArrayList<>();
    public final Map<String, Set<String>> hears = new HashMap<>();
    public final List<Event> events = new ArrayList<>();
    public final Map<String, Set<UUID>> inboxes = new HashMap<>();
    public final Map<String, Set<UUID>> outboxes = new HashMap<>();
    public final List<Parked> parked = new ArrayList<>();
    public final List<Poison> poison = new ArrayList<>();
    public final List<Broker.Queue> queues = new ArrayList<>();
    public final Set<Broker.Binding> bindings = new HashSet<>();
    public final Set<Broker.Binding> catalogue = new HashSet<>();
    public final List<Mail> mails = new ArrayList<>();
    public int mailWindows;
    public final Set<String> live = new HashSet<>();
    public final Map<String, Set<String>> views = new HashMap<>();
    public final List<Instances.Pause> pauses = new ArrayList<>();
    public final List<Resource> resources = new ArrayList<>();

    public static Tampered of(Evidence evidence) {
        var copy = new Tampered();
        copy.limits = evidence.limits();
        copy.calls.addAll(evidence.calls().orElseThrow());
        copy.orders.addAll(evidence.books().orders());
        copy.accounts.addAll(evidence.books().accounts());
        copy.reservations.addAll(evidence.books().reservations());
        copy.payments.addAll(evidence.books().payments());
        copy.ledger.addAll(evidence.books().ledger());
        copy.recipients.addAll(evidence.books().recipients());
        copy.notifications.addAll(evidence.books().notifications());
        copy.timelines.addAll(evidence.books().timelines());
        copy.hears.putAll(evidence.traffic().hears());
        copy.events.addAll(evidence.traffic().events());
        evidence.traffic().inboxes().forEach((service, ids) -> copy.inboxes.put(service, new HashSet<>(ids)));
        evidence.traffic().outboxes().forEach((service, ids) -> copy.outboxes.put(service, new HashSet<>(ids)));
        copy.parked.addAll(evidence.traffic().parked());
        copy.poison.addAll(evidence.traffic().poison());
        copy.queues.addAll(evidence.broker().orElseThrow().queues());
        copy.bindings.addAll(evidence.broker().orElseThrow().bindings());
        copy.catalogue.addAll(evidence.broker().orElseThrow().catalogue());
        copy.mails.addAll(evidence.receivedEmails().orElseThrow().mails());
        copy.mailWindows = evidence.receivedEmails().orElseThrow().windows();
        copy.live.addAll(evidence.instances().orElseThrow().live());
        evidence.instances().orElseThrow().views().forEach((it, view) -> copy.views.put(it, new HashSet<>(view)));
        copy.pauses.addAll(evidence.instances().orElseThrow().pauses());
        copy.resources.addAll(evidence.resources().orElseThrow());
        return copy;
    }

    public Evidence evidence() {
        return new Evidence(
                Instant.now(),
                limits,
                Optional.of(calls),
                new Ledger(orders, accounts, reservations, payments, ledger, recipients, notifications, timelines),
                new Traffic(hears, events, inboxes, outboxes, parked, poison),
                Optional.of(new Broker(queues, bindings, catalogue)),
                Optional.of(new ReceivedEmails(mails, Set.of(), mailWindows)),
                Optional.of(new Instances(live, views, pauses)),
                Optional.of(resources));
    }

    /** Adds the next event of an order or its payment, 90 seconds after their last one, and lets its consumers handle it. */
    Event publish(String type, Order order, Amount amount, String reason) {
        boolean isOwn = type.startsWith("order.");
        var earlier =
                events.stream().filter(it -> order.id().equals(it.order())).toList();
        var last = earlier.stream()
                .filter(it -> it.type().startsWith(isOwn ? "order." : "payment."))
                .max(Comparator.comparingLong(Event::sequence));
        Instant at =
                earlier.stream().map(Event::at).max(Comparator.naturalOrder()).orElseGet(Instant::now);
        var event = new Event(
                UUID.randomUUID(),
                type,
                last.map(Event::subject).orElse(order.id()),
                last.map(Event::sequence).orElse(0L) + 1,
                at.plusSeconds(90),
                order.id(),
                null,
                amount,
                reason);
        events.add(event);
        hears.forEach((service, types) -> {
            if (types.contains(type)) {
                inboxes.get(service).add(event.id());
            }
        });
        if (isOwn || hears.get("order-service").contains(type)) {
            timelines.add(new Line(order.id(), event.id(), isOwn));
        }
        if (isOwn) {
            change(orders, it -> it.id().equals(order.id()), it -> with(it, "sequence", event.sequence()));
        }
        return event;
    }

    /** Adds a confirmed free order. */
    Order addFreeOrder() {
        UUID user = confirmed(this).userId();
        var order = new Order(
                UUID.randomUUID(), user, cents(0), null, "CONFIRMED", null, null, 0, null, null, null, null, null);
        orders.add(order);
        calls.add(call(
                "client",
                new Call.Place(user, null, cents(0)),
                new Call.Ok(Instant.now(), order.id(), "CONFIRMED", true)));
        publish("order.confirmed.v1", order, order.total(), null);
        notify(order, "ORDER_CONFIRMED");
        return order;
    }

    /** Adds an email that was sent. */
    void notify(Order order, String template) {
        UUID id = UUID.randomUUID();
        notifications.add(new Notification(id, order.id(), order.userId(), template, "SENT", null));
        String address =
                first(recipients, it -> it.userId().equals(order.userId())).email();
        mails.add(new Mail(id + "@notifications.warren", address, order.id(), template));
    }

    /** The first that is so. */
    static <T> T first(List<T> rows, Predicate<T> is) {
        return rows.stream().filter(is).findFirst().orElseThrow();
    }

    /** Replaces the first that is so. */
    static <T> void change(List<T> rows, Predicate<T> is, UnaryOperator<T> change) {
        T row = first(rows, is);
        rows.set(rows.indexOf(row), change.apply(row));
    }

    /** The same record with another value of one component. */
    @SuppressWarnings("unchecked") // the canonical constructor of R makes an R
    public static <R extends Record> R with(R row, String component, Object value) {
        try {
            var components = row.getClass().getRecordComponents();
            var types = new Class<?>[components.length];
            var values = new Object[components.length];
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                values[i] = components[i].getName().equals(component)
                        ? value
                        : components[i].getAccessor().invoke(row);
            }
            return (R) row.getClass().getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(row.getClass() + " with another " + component, e);
        }
    }

    static Amount cents(long minor) {
        return new Amount(minor, "EUR");
    }

    static Amount more(Amount amount) {
        return cents(amount.minor() + 1);
    }

    static Call call(String client, Call.Request request, Call.Outcome outcome) {
        return new Call(0, client, Instant.now(), request, outcome);
    }

    static Call placed(UUID order) {
        return call(
                "client",
                new Call.Place(UUID.randomUUID(), "key", cents(1)),
                new Call.Ok(Instant.now(), order, "PLACED", false));
    }

    static boolean isConfirmed(Order order) {
        return order.status().equals("CONFIRMED");
    }

    static boolean isCancelled(Order order) {
        return order.status().equals("CANCELLED");
    }

    static Order confirmed(Tampered it) {
        return first(it.orders, Tampered::isConfirmed);
    }

    static Order cancelled(Tampered it) {
        return first(it.orders, Tampered::isCancelled);
    }

    /** By staff, and before it was confirmed: a deadline might have done it. */
    static boolean isCancelledOnTheWay(Order order, Tampered it) {
        return "BY_STAFF".equals(order.reason())
                && it.events.stream()
                        .noneMatch(event -> event.type().equals("order.confirmed.v1")
                                && event.subject().equals(order.id()));
    }

    static String timeout(Order order, Tampered it) {
        return it.events.stream()
                        .anyMatch(event -> event.type().equals("order.payment-requested.v1")
                                && event.subject().equals(order.id()))
                ? "PAYMENT_TIMEOUT"
                : "CREDIT_TIMEOUT";
    }

    static boolean isCaptureOf(Entry entry, Order order) {
        return entry.kind().equals("CAPTURE") && order.id().equals(entry.orderId());
    }

    static boolean isOf(Payment payment, Order order) {
        return payment.orderId().equals(order.id());
    }

    static Mail mail(Tampered it) {
        return it.mails.getFirst();
    }

    static UUID heardByOrders(Tampered it) {
        return first(it.events, event -> event.type().equals("payment.captured.v1"))
                .id();
    }

    static void event(Tampered it, String type, UnaryOperator<Event> change) {
        change(it.events, event -> event.type().equals(type), change);
    }
}
