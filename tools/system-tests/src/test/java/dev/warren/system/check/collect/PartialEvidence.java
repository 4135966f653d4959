package dev.warren.system.check.collect;

import dev.warren.system.check.Evidence;
import dev.warren.system.check.Evidence.ReceivedEmails.Mail;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Ledger.Account;
import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Line;
import dev.warren.system.check.Ledger.Notification;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Ledger.Reservation;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.Traffic.Event;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Evidence for tests that share their system or its mail server with others. */
public final class PartialEvidence {
    private PartialEvidence() {}

    /** For a mail server that does not show everything it has received. */
    public static Evidence withoutMails(Evidence all) {
        return new Evidence(
                all.takenAt(),
                all.limits(),
                all.calls(),
                all.books(),
                all.traffic(),
                all.broker(),
                Optional.empty(),
                all.instances(),
                all.resources());
    }

    /**
     * Collects only what concerns the users who placed these orders, and the state of queues, dead letters and
     * instances. Only {@link Collector#collect} can show a row or a handled message that belongs to no order.
     *
     * @param since the time of those users' first event in the journal, or an earlier one
     */
    public static Evidence ofCustomers(Collector collector, Set<UUID> placed, Instant since) {
        LiveSystem system = collector.system();
        try (var archive = new LiveArchive(system, collector.limits())) {
            Evidence rest = archive.rest();
            Ledger books = books(system, archive, placed);
            var subjects = new HashSet<UUID>();
            books.orders().forEach(order -> subjects.addAll(List.of(order.id(), order.userId())));
            List<Event> journal = Journal.read(system, since).stream()
                    .filter(event -> subjects.contains(event.order()) || subjects.contains(event.subject()))
                    .toList();
            Traffic traffic = collector.traffic(archive, rest.traffic(), books.accounts(), journal);
            Set<UUID> events = traffic.events().stream().map(Event::id).collect(Collectors.toSet());
            traffic.inboxes().values().forEach(inbox -> inbox.retainAll(events));
            List<Mail> mails = system.mails().get().stream()
                    .filter(mail -> subjects.contains(mail.order()))
                    .toList();
            return collector.evidence(rest, Optional.empty(), books, traffic, mails, Optional.empty());
        }
    }

    private static Ledger books(LiveSystem system, LiveArchive archive, Set<UUID> placed) {
        Set<UUID> users = archive.select(Order.class, "id", placed).stream()
                .map(Order::userId)
                .collect(Collectors.toSet());
        List<Order> orders = archive.select(Order.class, "user_id", users);
        Set<UUID> ids = orders.stream().map(Order::id).collect(Collectors.toSet());
        var ledger = new ArrayList<>(archive.select(Entry.class, LiveArchive.ORDER_OF_KEY + "::uuid", ids));
        system.stripe().get().stream()
                .filter(entry -> ids.contains(entry.orderId()))
                .forEach(ledger::add);
        return new Ledger(
                orders,
                archive.select(Account.class, "user_id", users),
                archive.select(Reservation.class, "order_id", ids),
                archive.select(Payment.class, "order_id", ids),
                ledger,
                archive.recipients(users),
                archive.select(Notification.class, "order_id", ids),
                archive.select(Line.class, "order_id", ids));
    }
}
