package dev.warren.system.check.collect;

import dev.warren.system.check.Books;
import dev.warren.system.check.Books.Account;
import dev.warren.system.check.Books.Entry;
import dev.warren.system.check.Books.Line;
import dev.warren.system.check.Books.Notification;
import dev.warren.system.check.Books.Order;
import dev.warren.system.check.Books.Payment;
import dev.warren.system.check.Books.Reservation;
import dev.warren.system.check.Checker;
import dev.warren.system.check.Checker.Scope;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import dev.warren.system.check.Violation;
import java.time.Duration;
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
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a system whose evidence does not fit into the memory: by the same rules as {@link Checker#check(Evidence)}, but share by share, first of
 * orders, then of users, then of messages. Holds one share at a time, and sorts the events on disk. For one thread, once.
 */
public final class Shares implements AutoCloseable {

    /** Some ten megabytes. */
    private static final int SIZE = 2_000;

    /** The journal goes by the broker's clock. */
    private static final Duration MARGIN = Duration.ofMinutes(1);

    private static final Comparator<UUID> BY_TAIL =
            Comparator.comparing(UUID::getLeastSignificantBits, Long::compareUnsigned);

    /** What was said about the credit of a user, or about its limit. */
    private record Credit(UUID user, Event event) {}

    private final Archive archive;
    private final Evidence rest;
    private final int size;
    private final Consumer<Violation> found;
    private final Sorted<Event> byOrder = new Sorted<>(
            Event.class, Comparator.comparing(Event::order, Rows.BY_ID).thenComparing(Event::id));
    private final Sorted<Event> byUser = new Sorted<>(
            Event.class, Comparator.comparing(Event::subject, Rows.BY_ID).thenComparing(Event::id));
    private final Sorted<Event> byTail = new Sorted<>(Event.class, Comparator.comparing(Event::id, BY_TAIL));
    private final Sorted<Credit> credit = new Sorted<>(
            Credit.class,
            Comparator.comparing(Credit::user, Rows.BY_ID)
                    .thenComparing(it -> it.event().at()));
    private Optional<Instant> completeSince = Optional.empty();
    private long orders;

    /** @param size how many orders, users or tens of messages a share has */
    Shares(Archive archive, Evidence rest, int size, Consumer<Violation> found) {
        this.archive = archive;
        this.rest = rest;
        this.size = size;
        this.found = found;
    }

    /**
     * What was found out beside the violations.
     *
     * @param unknown the invariants that could not be told, or not wholly, and what was lacking
     */
    public record Outcome(long orders, Map<Invariant, String> unknown) {}

    /**
     * Checks a running system that is quiet. Reads everything and writes nothing but files without a name in the folder for temporary ones, some 250
     * bytes for each event; tells its progress on standard error, and takes minutes for a million orders.
     */
    public static Outcome check(LiveSystem system, Limits limits, Consumer<Violation> found) {
        try (var archive = new LiveArchive(system, limits);
                var shares = new Shares(archive, archive.rest(), SIZE, found)) {
            return shares.check();
        }
    }

    Outcome check() {
        Checker.check(rest, Set.of(Scope.SYSTEM)).forEach(found);
        completeSince = archive.events(event -> (event.order() == null ? byUser : byOrder).add(event))
                .map(since -> since.plus(MARGIN));
        orders();
        users();
        credit();
        messages();
        return new Outcome(
                orders, Checker.unknown(completeSince.isEmpty() ? rest : evidence(rest.books(), Traffic.FORGOTTEN)));
    }

    private void orders() {
        Rows<Order, UUID> orders = Rows.byId(archive.rows(Order.class), Order::id);
        Rows<Line, UUID> timelines = Rows.byId(archive.rows(Line.class), Line::orderId);
        Rows<Reservation, UUID> reservations = Rows.byId(archive.rows(Reservation.class), Reservation::orderId);
        Rows<Payment, UUID> payments = Rows.byId(archive.rows(Payment.class), Payment::orderId);
        Rows<Notification, UUID> notifications = Rows.byId(archive.rows(Notification.class), Notification::orderId);
        Rows<Entry, UUID> ledger =
                new Rows<>(archive.rows(Entry.class), Entry::orderId, Comparator.nullsFirst(Rows.BY_ID));
        Rows<Event, UUID> events = Rows.byId(byOrder.read(), Event::order);
        do {
            List<Order> share = orders.take(size);
            UUID bound = orders.next();
            this.orders += share.size();
            Map<UUID, UUID> users = new HashMap<>();
            share.forEach(order -> users.put(order.id(), order.userId()));
            List<Event> said = once(events.until(bound));
            said.forEach(event -> add(event, users));
            var books = new Books(
                    share,
                    List.of(),
                    reservations.until(bound),
                    payments.until(bound),
                    ledger.until(bound),
                    archive.recipients(new HashSet<>(users.values())),
                    notifications.until(bound),
                    timelines.until(bound));
            boolean remembered =
                    share.isEmpty() || isRemembered(share.getFirst().id());
            check(
                    books,
                    remembered ? traffic(said, handled(said, books.timelines()), List.of()) : Traffic.FORGOTTEN,
                    Scope.ORDER);
        } while (orders.next() != null);
    }

    /** What an order was told and its timeline does not say must not have been handled. */
    private Map<String, Set<UUID>> handled(List<Event> said, List<Line> timelines) {
        Set<UUID> told = timelines.stream().map(Line::eventId).collect(Collectors.toSet());
        String service = "order-service";
        Set<UUID> untold = said.stream()
                .filter(event -> archive.hears().getOrDefault(service, Set.of()).contains(event.type()))
                .map(Event::id)
                .filter(id -> !told.contains(id))
                .collect(Collectors.toSet());
        return Map.of(service, untold.isEmpty() ? Set.of() : archive.handled(service, untold));
    }

    private void users() {
        Rows<Account, UUID> accounts = Rows.byId(archive.rows(Account.class), Account::userId);
        Rows<Reservation, UUID> spending = Rows.byId(archive.spending(), Reservation::userId);
        Rows<Event, UUID> events = Rows.byId(byUser.read(), Event::subject);
        do {
            List<Account> share = accounts.take(size);
            UUID bound = accounts.next();
            List<Event> said = once(events.until(bound));
            if (completeSince.isEmpty()) {
                said.addAll(PersonalEvents.of(share, said));
            }
            said.forEach(event -> add(event, Map.of()));
            var books = new Books(
                    List.of(), share, spending.until(bound), List.of(), List.of(), List.of(), List.of(), List.of());
            check(books, completeSince.isEmpty() ? traffic(said, Map.of(), List.of()) : Traffic.FORGOTTEN, Scope.USER);
        } while (accounts.next() != null);
    }

    private void credit() {
        if (completeSince.isPresent()) {
            return;
        }
        Rows<Credit, UUID> all = Rows.byId(credit.read(), Credit::user);
        while (all.next() != null) {
            Checker.credit(all.next(), all.sharingKey(Credit::event), rest.limits())
                    .forEach(found);
        }
    }

    /** For later; if it is about credit, and not about an order that nobody has, also for whoever has that. */
    private void add(Event event, Map<UUID, UUID> usersByOrder) {
        byTail.add(event);
        UUID user = switch (event.kind()) {
            case "user.credit-reserved", "user.credit-released", "order.confirmed" -> usersByOrder.get(event.subject());
            case "user.credit-limit-changed" -> event.subject();
            default -> null;
        };
        if (user != null) {
            credit.add(new Credit(user, event));
        }
    }

    private void messages() {
        Map<String, Rows<UUID, UUID>> inboxes = new HashMap<>();
        archive.hears()
                .keySet()
                .forEach(service -> inboxes.put(service, new Rows<>(archive.inbox(service), id -> id, BY_TAIL)));
        Rows<Event, UUID> events =
                new Rows<>(archive.shown(byTail.read(), "messages", byTail.size()), Event::id, BY_TAIL);
        do {
            List<Event> said = events.take(10 * size);
            UUID bound = events.next();
            Map<String, Set<UUID>> handled = new HashMap<>();
            inboxes.forEach((service, ids) -> handled.put(service, new HashSet<>(ids.until(bound))));
            List<Event> named = PersonalEvents.named(
                    said,
                    Stream.concat(
                            handled.values().stream().flatMap(Set::stream),
                            Collector.ids(rest.traffic().parked())));
            if (completeSince.isPresent()) {
                // What is not kept may have been handled.
                Set<UUID> kept = named.stream().map(Event::id).collect(Collectors.toSet());
                handled.values().forEach(ids -> ids.retainAll(kept));
            }
            handled.forEach((service, ids) -> ids.addAll(archive.completedByHandlers(service, named)));
            check(rest.books(), traffic(named, handled, parked(named, handled)), Scope.MESSAGE);
        } while (events.next() != null);
    }

    /** A relay that is not sure says it again; the first time counts. */
    private static List<Event> once(List<Event> said) {
        var ids = new HashSet<UUID>();
        return said.stream().filter(event -> ids.add(event.id())).collect(Collectors.toCollection(ArrayList::new));
    }

    /** Ids of orders begin with the time when they were placed. */
    private boolean isRemembered(UUID order) {
        return completeSince
                .filter(since -> Instant.ofEpochMilli(order.getMostSignificantBits() >>> 16)
                        .isBefore(since))
                .isEmpty();
    }

    private void check(Books books, Traffic traffic, Scope scope) {
        Checker.check(evidence(books, traffic), Set.of(scope)).forEach(found);
    }

    /** Of what had to be handled and was not, what is parked. */
    private List<Parked> parked(List<Event> said, Map<String, Set<UUID>> handled) {
        var parked = new ArrayList<Parked>();
        handled.forEach((service, ids) -> {
            Set<UUID> unhandled = said.stream()
                    .filter(event ->
                            archive.hears().getOrDefault(service, Set.of()).contains(event.type()))
                    .map(Event::id)
                    .filter(id -> !ids.contains(id))
                    .collect(Collectors.toSet());
            if (!unhandled.isEmpty()) {
                parked.addAll(archive.parked(service, unhandled));
            }
        });
        return parked;
    }

    private Traffic traffic(List<Event> said, Map<String, Set<UUID>> handled, List<Parked> parked) {
        return new Traffic(archive.hears(), said, handled, Map.of(), parked, List.of());
    }

    private Evidence evidence(Books books, Traffic traffic) {
        return new Evidence(
                rest.takenAt(),
                rest.limits(),
                Optional.empty(),
                books,
                traffic,
                rest.broker(),
                Optional.empty(),
                rest.instances(),
                Optional.empty());
    }

    @Override
    public void close() {
        byOrder.close();
        byUser.close();
        byTail.close();
        credit.close();
    }
}
