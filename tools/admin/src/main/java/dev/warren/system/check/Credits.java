package dev.warren.system.check;

import dev.warren.system.check.Ledger.Account;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Reservation;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the users' credit: I7. */
final class Credits {

    private Credits() {}

    /** Each user's reserved credit is the sum of their reservations, so nothing was released twice or not at all. */
    static void spent(Facts facts, Findings found) {
        var books = facts.evidence.books();
        Map<UUID, Long> spent = new HashMap<>();
        for (Reservation reservation : books.reservations()) {
            if (reservation.status().equals("RESERVED")) {
                spent.merge(reservation.userId(), Amount.orZero(reservation.amount()), Math::addExact);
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

    /** Each order's reservation fits its status. Only an unpaid order holds credit. */
    static void reserved(Facts facts, Findings found) {
        var books = facts.evidence.books();
        Map<UUID, List<Reservation>> accepted = books.reservations().stream()
                .filter(reservation -> reservation.status().matches("RESERVED|WAIVED|PAID"))
                .collect(Collectors.groupingBy(Reservation::orderId));
        for (Order order : books.orders()) {
            List<Reservation> actual = Objects.requireNonNullElse(accepted.remove(order.id()), List.of());
            List<String> allowed = statusesFor(order, facts.evidence.limits());
            boolean fits = actual.isEmpty()
                    ? allowed.isEmpty() || order.isFree()
                    : actual.size() == 1 && fits(actual.getFirst(), order, allowed);
            if (!fits) {
                found.add(
                        "reservations of the %s order".formatted(order.status()),
                        order.id(),
                        allowed.isEmpty() ? "none" : "%s for %s".formatted(String.join(" or ", allowed), order.total()),
                        shown(actual));
            }
        }
        accepted.forEach((order, reservations) -> found.add(
                "credit reservations for order", order, "none (the order does not exist)", shown(reservations)));
    }

    private static List<String> statusesFor(Order order, Limits limits) {
        if (order.isFree()) {
            return List.of("PAID");
        }
        if (order.holdsCredit()) {
            // The upgrade has marked every reservation as paid, including those of open orders.
            return limits.isOneRelease() ? List.of("RESERVED", "WAIVED") : List.of("RESERVED", "WAIVED", "PAID");
        }
        return order.status().equals("CONFIRMED") ? List.of("PAID", "WAIVED") : List.of();
    }

    private static boolean fits(Reservation reservation, Order order, List<String> statuses) {
        return statuses.contains(reservation.status())
                && reservation.userId().equals(order.userId())
                && order.total().equals(reservation.amount());
    }

    private static String shown(List<Reservation> reservations) {
        return reservations.isEmpty()
                ? "none"
                : reservations.stream()
                        .map(it -> "%s for %s of user %s".formatted(it.status(), it.amount(), it.userId()))
                        .collect(Collectors.joining(", "));
    }

    /** No credit was granted above the limit that was in force at the time. */
    static void granted(Facts facts, Findings found) {
        Map<UUID, List<Event>> byUser = new HashMap<>();
        for (Event event : facts.events) {
            switch (event.kind()) {
                case "user.credit-reserved", "user.credit-released", "order.confirmed" -> {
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
     * Replays the credit of one user, and keeps only the events within the clock tolerance in memory. Events that are
     * closer together than that have no known order, so the order that permits the grant is assumed.
     */
    static final class Grants {

        private final UUID user;
        private final Duration clocks;
        private final Findings found;

        /** Limits that may still be in force. */
        private final List<Event> limits = new ArrayList<>();

        /** Grants that have been read, but not checked yet. */
        private final Deque<Event> grants = new ArrayDeque<>();

        /** Grants that are too recent to count as held at the time of the next one. */
        private final Deque<Event> recent = new ArrayDeque<>();

        /** By order, the grants that have been read and have not ended. */
        private final Map<UUID, Long> open = new HashMap<>();

        /** By order, when its credit was freed, for as long as a slower clock may still date its grant later. */
        private final LinkedHashMap<UUID, Instant> freed = new LinkedHashMap<>();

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
                        open.put(event.subject(), event.amount().minor());
                        if (freed.containsKey(event.subject())) {
                            free(event);
                        }
                    }
                }
                case "user.credit-released", "order.confirmed" -> free(event);
                default -> limits.add(event);
            }
        }

        /** user-service frees the credit of a paid order without an event, at some time after the confirmation. */
        private void free(Event event) {
            held -= Objects.requireNonNullElse(open.remove(event.subject()), 0L);
            freed.putLast(event.subject(), event.at());
            while (freed.firstEntry().getValue().plus(clocks).isBefore(event.at())) {
                freed.pollFirstEntry();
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
            // A grant that is freed before it counts as held makes the sum negative for a moment.
            long total = Math.max(held, 0) + own;
            if (total > limit) {
                found.add(
                        "credit of user " + user + " granted for order",
                        grant.subject(),
                        "at most " + limit + " in total",
                        total);
            }
        }

        /** Returns whether a later limit had certainly replaced this one by then. */
        private boolean isReplaced(Event change, Instant before) {
            return limits.stream()
                    .anyMatch(other -> other.sequence() > change.sequence()
                            && !other.at().isAfter(before)
                            && !change.at().isAfter(other.at()));
        }
    }
}
