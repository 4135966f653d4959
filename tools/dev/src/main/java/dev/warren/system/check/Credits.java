package dev.warren.system.check;

import dev.warren.system.check.Books.Account;
import dev.warren.system.check.Books.Order;
import dev.warren.system.check.Books.Reservation;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The credit of the users: I7. */
final class Credits {

    private Credits() {}

    /** What is reserved is what the orders say, for each user. */
    static void spent(Facts facts, Findings found) {
        var books = facts.evidence.books();
        Map<UUID, Long> spent = new HashMap<>();
        for (Order order : books.orders()) {
            if (order.holdsCredit()) {
                spent.merge(order.userId(), order.total().minor(), Math::addExact);
            }
        }
        for (Account account : books.accounts()) {
            found.equal(
                    "reserved credit of user",
                    account.userId(),
                    spent.getOrDefault(account.userId(), 0L),
                    account.reserved().minor());
            if (account.reserved().minor() < 0) {
                found.add("reserved credit of user", account.userId(), "at least 0", account.reserved());
            }
        }
    }

    /** The same for each order. */
    static void reserved(Facts facts, Findings found) {
        var books = facts.evidence.books();
        Map<UUID, List<Amount>> held = books.reservations().stream()
                .filter(reservation -> reservation.status().matches("RESERVED|WAIVED"))
                .collect(Collectors.groupingBy(
                        Reservation::orderId, Collectors.mapping(Reservation::amount, Collectors.toList())));
        for (Order order : books.orders()) {
            List<Amount> due = order.holdsCredit() ? List.of(order.total()) : List.of();
            List<Amount> actual = held.remove(order.id());
            found.equal(
                    "reservations of the %s order".formatted(order.status()),
                    order.id(),
                    due,
                    actual == null ? List.of() : actual);
        }
        held.forEach((order, amounts) ->
                found.add("credit reservations for order", order, "none (the order does not exist)", amounts));
    }

    /** Nothing was granted that the limit of the time did not allow. */
    static void granted(Facts facts, Findings found) {
        Map<UUID, List<Event>> byUser = new HashMap<>();
        for (Event event : facts.events) {
            switch (event.kind()) {
                case "user.credit-reserved", "user.credit-released" -> {
                    Order order = facts.orders.get(event.subject());
                    if (order != null) {
                        byUser.computeIfAbsent(order.userId(), user -> new ArrayList<>())
                                .add(event);
                    }
                }
                case "user.credit-limit-changed" ->
                    byUser.computeIfAbsent(event.subject(), user -> new ArrayList<>())
                            .add(event);
                default -> {}
            }
        }
        byUser.forEach((user, events) -> {
            events.sort(Comparator.comparing(Event::at));
            new Grants(user, facts.evidence.limits().clocks(), found).judge(events.iterator());
        });
    }

    /**
     * Replays the credit of one user, and holds only what was said within the time that clocks may be apart. Events closer together than that have
     * no order: the one that excuses the grant is believed.
     */
    static final class Grants {

        private final UUID user;
        private final Duration clocks;
        private final Findings found;

        /** Limits that may still be in force. */
        private final List<Event> limits = new ArrayList<>();

        /** Read, and not judged yet. */
        private final Deque<Event> grants = new ArrayDeque<>();

        /** Read, and perhaps not held yet when the next is granted. */
        private final Deque<Event> recent = new ArrayDeque<>();

        private long held;

        Grants(UUID user, Duration clocks, Findings found) {
            this.user = user;
            this.clocks = clocks;
            this.found = found;
        }

        /** @param events in the order of their times */
        void judge(Iterator<Event> events) {
            Event next = next(events);
            while (next != null || !grants.isEmpty()) {
                while (next != null
                        && (grants.isEmpty()
                                || !next.at().isAfter(grants.peek().at().plus(clocks)))) {
                    read(next);
                    next = next(events);
                }
                if (!grants.isEmpty()) {
                    judge(grants.poll());
                }
            }
        }

        private static @Nullable Event next(Iterator<Event> events) {
            return events.hasNext() ? events.next() : null;
        }

        private void read(Event event) {
            switch (event.kind()) {
                case "user.credit-reserved" -> {
                    // A waived reservation has no amount.
                    if (event.amount() != null) {
                        grants.add(event);
                        recent.add(event);
                    }
                }
                case "user.credit-released" -> held -= Amount.orZero(event.amount());
                default -> limits.add(event);
            }
        }

        private void judge(Event grant) {
            Instant before = grant.at().minus(clocks);
            while (!recent.isEmpty() && !recent.peek().at().isAfter(before)) {
                held += Amount.orZero(recent.poll().amount());
            }
            limits.removeIf(change -> isReplaced(change, before));
            long limit = limits.stream()
                    .mapToLong(change -> Amount.orZero(change.amount()))
                    .max()
                    .orElse(0);
            long own = grant.at().isAfter(before) ? Amount.orZero(grant.amount()) : 0;
            if (held + own > limit) {
                found.add(
                        "credit of user " + user + " granted for order",
                        grant.subject(),
                        "at most " + limit + " in total",
                        held + own);
            }
        }

        /** Whether a later limit had surely taken its place by then. */
        private boolean isReplaced(Event change, Instant before) {
            return limits.stream()
                    .anyMatch(other -> other.sequence() > change.sequence()
                            && !other.at().isAfter(before)
                            && !change.at().isAfter(other.at()));
        }
    }
}
