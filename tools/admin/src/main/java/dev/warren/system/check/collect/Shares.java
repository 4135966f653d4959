package dev.warren.system.check.collect;

import static dev.warren.system.check.collect.Coverage.timeOf;

import dev.warren.system.check.Checker;
import dev.warren.system.check.Checker.Scope;
import dev.warren.system.check.Evidence;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Ledger;
import dev.warren.system.check.Ledger.Account;
import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Line;
import dev.warren.system.check.Ledger.Notification;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Ledger.Reservation;
import dev.warren.system.check.Limits;
import dev.warren.system.check.Traffic;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.Omissions.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks a system whose evidence does not fit into memory. It applies the rules of {@link Checker#check(Evidence)} to
 * one partition at a time: first of orders, then of users, then of messages. It sorts the events on disk. For one
 * thread, and one run.
 */
public final class Shares implements AutoCloseable {

    /** A partition of this size takes about ten megabytes. */
    private static final int SIZE = 2_000;

    private static final Set<String> ABOUT_CREDIT =
            Set.of("user.credit-reserved", "user.credit-released", "order.confirmed");

    /** An event about a user's credit or limit. */
    private record Credit(UUID user, Event event) {}

    private final Archive archive;
    private final Evidence rest;
    private final Coverage coverage;
    private final int size;
    private final Consumer<Violation> found;
    private final Sorted<Event> byOrder = new Sorted<>(
            Event.class, Comparator.comparing(Event::order, Rows.BY_ID).thenComparing(Event::id));
    private final Sorted<Event> byUser = new Sorted<>(
            Event.class, Comparator.comparing(Event::subject, Rows.BY_ID).thenComparing(Event::id));
    private final Sorted<Credit> credit = new Sorted<>(
            Credit.class,
            Comparator.comparing(Credit::user, Rows.BY_ID)
                    .thenComparing(it -> it.event().at()));
    private final Omissions omissions = new Omissions();
    private final MessageShares messages;
    private final List<UUID> lost = new ArrayList<>();

    /** The journal has all events of the orders and users that were created since then, and none that was undone. */
    private Instant completeSince = Instant.MIN;

    private long orders;

    /** @param size how many orders, users or tens of messages a share has */
    Shares(Archive archive, Evidence rest, Coverage coverage, int size, Consumer<Violation> found) {
        this.archive = archive;
        this.rest = rest;
        this.coverage = coverage;
        this.size = size;
        this.found = found;
        messages = new MessageShares(archive, coverage, omissions);
    }

    /**
     * The results other than violations.
     *
     * @param lost the orders that the journal or the provider has, and that a restore has removed
     * @param unchecked a line for each kind of thing that the evidence does not cover
     */
    public record Outcome(long orders, List<UUID> lost, List<String> unchecked) {}

    /**
     * Checks an idle system, and reports its progress on standard error. It writes only unnamed temporary files, of
     * about 250 bytes for each event, and takes minutes for a million orders.
     */
    public static Outcome check(LiveSystem system, Limits limits, Consumer<Violation> found) {
        try (var archive = new LiveArchive(system, limits);
                var shares = new Shares(archive, archive.rest(), archive.coverage(Optional.empty()), SIZE, found)) {
            return shares.check();
        }
    }

    /**
     * Checks a system that may be busy. It leaves out whatever has changed since the system settled, and only counts
     * the {@link DeferredEmails}.
     */
    public static Outcome check(LiveSystem system, Limits limits, Settled settled, Consumer<Violation> found) {
        try (var archive = new LiveArchive(system, limits)) {
            Coverage coverage = archive.coverage(Optional.of(settled));
            Evidence rest = archive.restBefore(coverage.activity().since());
            DeferredEmails deferred = archive.deferredEmails();
            Consumer<Violation> unlessDeferred = violation -> {
                if (!deferred.explain(violation)) {
                    found.accept(violation);
                }
            };
            try (var shares = new Shares(archive, rest, coverage, SIZE, unlessDeferred)) {
                shares.omissions.add(
                        Omissions.Kind.DEFERRED_EMAILS, deferred.names().size());
                return shares.check();
            }
        }
    }

    Outcome check() {
        Checker.check(rest, Set.of(Scope.SYSTEM)).forEach(found);
        readJournal();
        orders();
        users();
        credit();
        messages.each(
                10 * size,
                hasAllEvents(),
                rest.traffic().parked(),
                traffic -> check(rest.books(), traffic, Scope.MESSAGE));
        var unchecked = new ArrayList<>(omissions.lines());
        unchecked.add(Checker.unknown(rest).keySet().stream()
                .map(Invariant::name)
                .collect(Collectors.joining(", ", "the parts of ", " that need the records of a test run")));
        return new Outcome(orders, lost, unchecked);
    }

    private void readJournal() {
        var start = new JournalStart(coverage.history().oldest());
        Optional<Instant> droppedUntil = archive.events(event -> {
            start.read(event);
            (event.order() == null ? byUser : byOrder).add(event);
        });
        Instant restoredAt = coverage.history().restoredAt();
        completeSince =
                start.completeSince(droppedUntil).filter(restoredAt::isBefore).orElse(restoredAt);
    }

    private boolean hasAllEvents() {
        return completeSince.equals(Instant.MIN);
    }

    private boolean hasAllEventsOf(UUID orderOrUser) {
        return !timeOf(orderOrUser).isBefore(completeSince);
    }

    private boolean isRecent(Instant time) {
        return time.isAfter(coverage.activity().since());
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
            UUID bound = bound(orders, events);
            List<Order> share = orders.until(bound);
            this.orders += share.size();
            var books = new Ledger(
                    share,
                    List.of(),
                    reservations.until(bound),
                    payments.until(bound),
                    ledger.until(bound),
                    archive.recipients(share.stream().map(Order::userId).collect(Collectors.toSet())),
                    notifications.until(bound),
                    timelines.until(bound));
            List<Event> published = once(events.until(bound));
            published.forEach(messages::add);
            check(new OrderShare(books, published));
        } while (orders.next() != null || events.next() != null);
    }

    /** The events limit a share too, because a restore can leave any number of them without rows. */
    private @Nullable UUID bound(Rows<?, UUID> rows, Rows<Event, UUID> events) {
        return Stream.of(rows.keyAfter(size), events.keyAfter(10 * size))
                .filter(Objects::nonNull)
                .min(Rows.BY_ID)
                .orElse(null);
    }

    private void check(OrderShare all) {
        Set<UUID> changed = all.changedAfter(coverage.activity().since());
        OrderShare settled = all.only(
                id -> !changed.contains(id) && !coverage.activity().orders().contains(id));
        omissions.add(Kind.ORDERS_IN_PROGRESS, all.size() - settled.size());

        List<UUID> removed = settled.missingOrders().stream()
                .filter(id -> timeOf(id).isBefore(coverage.history().restoredAt()))
                .toList();
        lost.addAll(removed);
        OrderShare share =
                settled.withoutTracesOf(Set.copyOf(removed)).withAssumedLedger(archive::hasLedgerOf, omissions);

        Set<UUID> missing = share.missingOrders();
        Predicate<UUID> isCovered = id -> missing.contains(id)
                || hasAllEventsOf(id) && !timeOf(id).isBefore(coverage.history().timelinesSince());
        OrderShare uncovered = share.only(isCovered.negate()).withoutUnassignedEntries();
        omissions.add(Kind.EVENTS_OF_ORDERS, uncovered.size());
        check(uncovered.books(), Traffic.FORGOTTEN, Scope.ORDER);

        OrderShare covered = share.only(isCovered);
        addCredit(covered);
        check(
                covered.books(),
                traffic(
                        covered.events(),
                        handled(covered.events(), covered.books().timelines())),
                Scope.ORDER);
    }

    /** An event that is missing from its order's timeline must not have been handled. */
    private Map<String, Set<UUID>> handled(List<Event> published, List<Line> timelines) {
        Set<UUID> listed = timelines.stream().map(Line::eventId).collect(Collectors.toSet());
        String service = "order-service";
        Set<UUID> untold = published.stream()
                .filter(event -> archive.hears().getOrDefault(service, Set.of()).contains(event.type()))
                .map(Event::id)
                .filter(id -> !listed.contains(id))
                .collect(Collectors.toSet());
        return Map.of(service, untold.isEmpty() ? Set.of() : archive.handled(service, untold));
    }

    private void users() {
        Rows<Account, UUID> accounts = Rows.byId(archive.rows(Account.class), Account::userId);
        Rows<Reservation, UUID> spending = Rows.byId(archive.spending(), Reservation::userId);
        Rows<Event, UUID> events = Rows.byId(byUser.read(), Event::subject);
        do {
            UUID bound = bound(accounts, events);
            List<Account> share = accounts.until(bound);
            List<Reservation> reserved = spending.until(bound);
            List<Event> published = once(events.until(bound));
            Set<UUID> changed = published.stream()
                    .filter(event -> isRecent(event.at()))
                    .map(Event::subject)
                    .collect(Collectors.toSet());
            Predicate<UUID> isCovered = id -> hasAllEventsOf(id) && !changed.contains(id) && !isRecent(timeOf(id));
            Map<Boolean, List<Account>> covered =
                    share.stream().collect(Collectors.partitioningBy(it -> isCovered.test(it.userId())));
            omissions.add(
                    Kind.EVENTS_OF_USERS,
                    share.stream().filter(it -> !hasAllEventsOf(it.userId())).count());
            check(accounts(covered.getOrDefault(false, List.of()), reserved), Traffic.FORGOTTEN, Scope.USER);

            List<Event> personal = PersonalEvents.of(
                    share.stream()
                            .filter(it -> hasAllEventsOf(it.userId()) && !isRecent(timeOf(it.userId())))
                            .toList(),
                    published);
            // Only a whole inbox has the ids of personal events.
            (hasAllEvents() ? Stream.concat(published.stream(), personal.stream()) : published.stream())
                    .forEach(messages::add);
            published.stream()
                    .filter(event -> event.kind().equals("user.credit-limit-changed"))
                    .forEach(event -> addCredit(event.subject(), event));
            List<Event> judged = Stream.concat(published.stream(), personal.stream())
                    .filter(event -> isCovered.test(event.subject()))
                    .toList();
            check(accounts(covered.getOrDefault(true, List.of()), reserved), traffic(judged, Map.of()), Scope.USER);
        } while (accounts.next() != null || events.next() != null);
    }

    private static Ledger accounts(List<Account> accounts, List<Reservation> reserved) {
        return new Ledger(List.of(), accounts, reserved, List.of(), List.of(), List.of(), List.of(), List.of());
    }

    private void credit() {
        Rows<Credit, UUID> all = Rows.byId(credit.read(), Credit::user);
        while (all.next() != null) {
            Checker.credit(all.next(), all.sharingKey(Credit::event), rest.limits())
                    .forEach(found);
        }
    }

    /** An order that is left out takes its grant and its release along, so the user's total can only be lower. */
    private void addCredit(OrderShare share) {
        Map<UUID, UUID> users = new HashMap<>();
        share.books().orders().forEach(order -> users.put(order.id(), order.userId()));
        for (Event event : share.events()) {
            UUID user = users.get(event.subject());
            if (user != null && ABOUT_CREDIT.contains(event.kind())) {
                addCredit(user, event);
            }
        }
    }

    private void addCredit(UUID user, Event event) {
        if (hasAllEventsOf(user)) {
            credit.add(new Credit(user, event));
        }
    }

    /** A relay publishes an unconfirmed event again. The first copy counts. */
    private static List<Event> once(List<Event> published) {
        var ids = new HashSet<UUID>();
        return published.stream().filter(event -> ids.add(event.id())).collect(Collectors.toCollection(ArrayList::new));
    }

    private void check(Ledger books, Traffic traffic, Scope scope) {
        Checker.check(evidence(books, traffic), Set.of(scope)).forEach(found);
    }

    private Traffic traffic(List<Event> published, Map<String, Set<UUID>> handled) {
        return new Traffic(archive.hears(), published, handled, Map.of(), List.of(), List.of());
    }

    private Evidence evidence(Ledger books, Traffic traffic) {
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
        messages.close();
        credit.close();
    }
}
