package dev.warren.system.check.collect;

import dev.warren.system.check.AssumedLedger;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Line;
import dev.warren.system.check.Ledger.Notification;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Ledger.Reservation;
import dev.warren.system.check.Traffic.Event;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All rows and events of some orders. An order may have them without being stored itself. */
record OrderShare(Ledger books, List<Event> events) {

    int size() {
        return books.orders().size();
    }

    /** Keeps the ledger entries that name no order, too. */
    OrderShare only(Predicate<UUID> order) {
        return new OrderShare(
                new Ledger(
                        only(books.orders(), Order::id, order),
                        books.accounts(),
                        only(books.reservations(), Reservation::orderId, order),
                        only(books.payments(), Payment::orderId, order),
                        only(books.ledger(), Entry::orderId, order),
                        books.recipients(),
                        only(books.notifications(), Notification::orderId, order),
                        only(books.timelines(), Line::orderId, order)),
                only(events, Event::order, order));
    }

    OrderShare withoutUnassignedEntries() {
        return with(books.ledger().stream().filter(it -> it.orderId() != null).toList(), events);
    }

    /** Returns the orders with a later event or ledger entry. */
    Set<UUID> changedAfter(Instant time) {
        return Stream.concat(
                        events.stream().filter(it -> it.at().isAfter(time)).map(Event::order),
                        books.ledger().stream()
                                .filter(it -> it.at().isAfter(time))
                                .map(Entry::orderId))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    /** Returns the orders that have events or ledger entries, and are not stored. */
    Set<UUID> missingOrders() {
        Set<UUID> missing = Stream.concat(
                        events.stream().map(Event::order),
                        books.ledger().stream().map(Entry::orderId))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(() -> new TreeSet<>(Rows.BY_ID)));
        books.orders().forEach(order -> missing.remove(order.id()));
        return missing;
    }

    /**
     * Removes what the journal and the provider still have of the orders that a restore lost. If a database has a
     * reservation or a payment for such an order, the databases disagree, so those rows and their entries stay.
     */
    OrderShare withoutTracesOf(Set<UUID> lost) {
        Set<UUID> paid = books.payments().stream().map(Payment::orderId).collect(Collectors.toSet());
        return with(
                only(books.ledger(), Entry::orderId, id -> !lost.contains(id) || paid.contains(id)),
                only(events, Event::order, id -> !lost.contains(id)));
    }

    /** Adds the {@link AssumedLedger} of the payments whose provider's ledger was not read. */
    OrderShare withAssumedLedger(Predicate<Payment> hasLedger, Omissions omissions) {
        Set<UUID> entered = books.ledger().stream()
                .map(Entry::orderId)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        var ledger = new ArrayList<>(books.ledger());
        for (Payment payment : books.payments()) {
            if (!entered.contains(payment.orderId()) && !hasLedger.test(payment)) {
                ledger.addAll(AssumedLedger.of(payment));
                // The command compares Stripe's payments with Stripe's API.
                String reference = payment.captureReference();
                omissions.add(Omissions.Kind.PAYMENTS, reference == null || reference.startsWith("pi_") ? 0 : 1);
            }
        }
        return with(ledger, events);
    }

    private OrderShare with(List<Entry> ledger, List<Event> kept) {
        return new OrderShare(
                new Ledger(
                        books.orders(),
                        books.accounts(),
                        books.reservations(),
                        books.payments(),
                        ledger,
                        books.recipients(),
                        books.notifications(),
                        books.timelines()),
                kept);
    }

    private static <T> List<T> only(List<T> rows, Function<T, @Nullable UUID> orderOf, Predicate<UUID> order) {
        return rows.stream()
                .filter(row -> {
                    UUID id = orderOf.apply(row);
                    return id == null || order.test(id);
                })
                .toList();
    }
}
