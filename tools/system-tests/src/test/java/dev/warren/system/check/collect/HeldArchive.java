package dev.warren.system.check.collect;

import dev.warren.system.check.Amount;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Ledger.Account;
import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Line;
import dev.warren.system.check.Ledger.Notification;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Ledger.Recipient;
import dev.warren.system.check.Ledger.Reservation;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evidence that is held as a whole, handed out as that of a large system is. */
class HeldArchive implements Archive {

    private final Evidence evidence;
    private final Optional<Instant> completeSince;

    /** @param completeSince from when on the journal has everything; empty if always */
    HeldArchive(Evidence evidence, Optional<Instant> completeSince) {
        this.evidence = evidence;
        this.completeSince = completeSince;
    }

    @Override
    public Optional<Instant> events(Consumer<Event> each) {
        evidence.traffic().events().stream()
                .filter(event -> completeSince.filter(event.at()::isBefore).isEmpty())
                .forEach(each);
        return completeSince;
    }

    @Override
    public <T> Iterator<T> rows(Class<T> type) {
        Ledger books = evidence.books();
        return Stream.of(
                        books.orders(),
                        books.accounts(),
                        books.reservations(),
                        books.payments(),
                        books.ledger(),
                        books.notifications(),
                        books.timelines())
                .flatMap(List::stream)
                .filter(type::isInstance)
                .map(type::cast)
                .sorted(Comparator.comparing(HeldArchive::id, Comparator.nullsFirst(Rows.BY_ID)))
                .iterator();
    }

    private static UUID id(Object row) {
        return switch (row) {
            case Order it -> it.id();
            case Account it -> it.userId();
            case Reservation it -> it.orderId();
            case Payment it -> it.orderId();
            case Entry it -> it.orderId();
            case Notification it -> it.orderId();
            case Line it -> it.orderId();
            default -> throw new IllegalArgumentException("no row of the books: " + row);
        };
    }

    @Override
    public Iterator<Reservation> spending() {
        Map<UUID, Long> spent = new TreeMap<>(Rows.BY_ID);
        evidence.books().reservations().stream()
                .filter(it -> it.status().equals("RESERVED"))
                .forEach(it -> spent.merge(it.userId(), it.amount().minor(), Long::sum));
        return spent.entrySet().stream()
                .map(it -> new Reservation(it.getKey(), it.getKey(), "RESERVED", new Amount(it.getValue(), "EUR")))
                .iterator();
    }

    @Override
    public List<Recipient> recipients(Set<UUID> users) {
        return evidence.books().recipients().stream()
                .filter(recipient -> users.contains(recipient.userId()))
                .toList();
    }

    @Override
    public Map<String, Set<String>> hears() {
        return evidence.traffic().hears();
    }

    @Override
    public Iterator<UUID> inbox(String service) {
        return evidence.traffic().inboxes().get(service).stream()
                .sorted(Comparator.comparing(UUID::getLeastSignificantBits, Long::compareUnsigned))
                .iterator();
    }

    @Override
    public Set<UUID> handled(String service, Set<UUID> messages) {
        var handled = new HashSet<>(evidence.traffic().inboxes().get(service));
        handled.retainAll(messages);
        return handled;
    }

    @Override
    public List<Parked> parked(String service, Set<UUID> messages) {
        Set<String> ids = messages.stream().map(UUID::toString).collect(Collectors.toSet());
        return evidence.traffic().parked().stream()
                .filter(it -> it.service().equals(service) && ids.contains(it.messageId()))
                .toList();
    }

    @Override
    public Evidence rest() {
        List<Order> orders = evidence.books().orders();
        List<Order> shared = orders.stream()
                .filter(order ->
                        orders.stream().filter(other -> isSame(order, other)).count() > 1)
                .toList();
        Traffic all = evidence.traffic();
        return new Evidence(
                evidence.takenAt(),
                evidence.limits(),
                Optional.empty(),
                new Ledger(shared, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of()),
                new Traffic(all.hears(), List.of(), Map.of(), all.outboxes(), all.parked(), all.poison()),
                evidence.broker(),
                Optional.empty(),
                evidence.instances(),
                Optional.empty());
    }

    private static boolean isSame(Order one, Order other) {
        return one.id().equals(other.id())
                || one.key() != null
                        && one.key().equals(other.key())
                        && one.userId().equals(other.userId());
    }

    @Override
    public void close() {}
}
