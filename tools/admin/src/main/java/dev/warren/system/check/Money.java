package dev.warren.system.check;

import dev.warren.system.check.Ledger.Entry;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the money at the payment provider. */
final class Money {

    private static final Set<String> OF_A_PART = Set.of(
            "user.credit-released",
            "payment.charged-back",
            "payment.refund-succeeded",
            "payment.refund-failed",
            "payment.refund-cancelled",
            "payment.disputed",
            "payment.dispute-closed");

    private Money() {}

    /** The provider holds a confirmed order's total minus its refunds, and nothing for a cancelled order (I5). */
    static void held(Facts facts, Findings found) {
        Map<UUID, List<Entry>> ledger = byOrder(facts);
        Map<UUID, Long> kept = kept(facts);
        Map<UUID, Long> returned = new HashMap<>();
        facts.evidence
                .books()
                .payments()
                .forEach(it -> returned.put(it.orderId(), Objects.requireNonNullElse(it.returned(), 0L)));
        for (Order order : facts.evidence.books().orders()) {
            long held = 0;
            long chargedBack = 0;
            for (Entry entry : ledger.getOrDefault(order.id(), List.of())) {
                held = Math.addExact(held, entry.amount().minor());
                chargedBack -= entry.isChargeback() ? entry.amount().minor() : 0;
                found.equal(
                        "currency of ledger entry",
                        entry.key(),
                        order.total().currency(),
                        entry.amount().currency());
            }
            long left = order.total().minor() - returned.getOrDefault(order.id(), 0L);
            // A bank can take back the whole payment although a part of it was refunded during its inquiry.
            long due = order.status().equals("CONFIRMED")
                    ? left
                    : kept.getOrDefault(order.id(), 0L) + Math.clamp(left, -chargedBack, 0);
            found.equal("net amount captured for the %s order".formatted(order.status()), order.id(), due, held);
        }
        for (Entry entry : facts.evidence.books().ledger()) {
            if (entry.orderId() == null || !facts.orders.containsKey(entry.orderId())) {
                found.add(
                        "ledger entry",
                        entry.key(),
                        "an entry for an existing order",
                        "%s of %s for an unknown order".formatted(entry.kind(), entry.amount()));
            }
        }
        for (Event event : facts.events) {
            Order order = facts.orders.get(event.order());
            if (order != null && event.amount() != null && !OF_A_PART.contains(event.kind())) {
                found.equal(event.kind() + " of order", order.id(), order.total(), event.amount());
            }
        }
    }

    /** Each order has at most one capture, and the provider's ledger matches the payments (I6). */
    static void ledger(Facts facts, Findings found) {
        var books = facts.evidence.books();
        Map<UUID, List<Entry>> ledger = byOrder(facts);
        ledger.forEach((order, entries) -> {
            long captures = entries.stream()
                    .filter(entry -> entry.kind().equals("CAPTURE"))
                    .count();
            if (captures > 1) {
                found.add("captures of order", order, "at most one", captures);
            }
        });
        Map<UUID, Payment> payments = new HashMap<>();
        for (Payment payment : books.payments()) {
            if (payments.put(payment.orderId(), payment) != null) {
                found.add("payments of order", payment.orderId(), "one", "a duplicate, " + payment.id());
            }
        }
        for (Payment payment : books.payments()) {
            found.equal(
                    "ledger of the %s payment for order".formatted(payment.status()),
                    payment.orderId(),
                    expected(payment),
                    actual(payment, ledger.getOrDefault(payment.orderId(), List.of())));
        }
        for (Entry entry : books.ledger()) {
            if (!payments.containsKey(entry.orderId())) {
                found.add("ledger entry", entry.key(), "a payment", "none for order " + entry.orderId());
            }
        }
    }

    /** A movement of money. For a refund, {@code of} is the reference of the capture. */
    private record Moved(
            String kind,
            @Nullable String reference,
            long amount,
            @Nullable String of) {
        @Override
        public String toString() {
            return kind + (reference == null ? "" : " " + reference) + " of " + amount + " minor units"
                    + (of == null ? "" : " from " + of);
        }
    }

    private static Set<Moved> expected(Payment it) {
        if (it.returned() != null) {
            return Set.of(capture(it), new Moved("REFUNDS", null, -it.returned(), null));
        }
        return switch (it.status()) {
            case "CAPTURED", "REFUND_FAILED" -> Set.of(capture(it));
            case "REFUNDED" ->
                Set.of(
                        capture(it),
                        new Moved("REFUND", it.refundReference(), -Amount.orZero(it.amount()), it.captureReference()));
            case "DECLINED" -> isDeclinedAtProvider(it) ? Set.of(new Moved("DECLINE", null, 0, null)) : Set.of();
            case "TOMBSTONE" -> Set.of();
            default -> Set.of(new Moved("a final payment outcome", null, 0, null));
        };
    }

    static boolean isDeclinedAtProvider(Payment declined) {
        return "DECLINED_BY_PROVIDER".equals(declined.reason()) || declined.captureReference() != null;
    }

    private static Moved capture(Payment it) {
        return new Moved("CAPTURE", it.captureReference(), Amount.orZero(it.amount()), null);
    }

    /** The shop does not store the provider's reference of a decline. */
    private static Set<Moved> actual(Payment payment, List<Entry> entries) {
        var moved = new HashSet<Moved>();
        long refunds = 0;
        for (Entry it : entries) {
            if (it.kind().equals("REFUND") && payment.returned() != null) {
                refunds += it.amount().minor();
            } else {
                moved.add(new Moved(
                        it.kind(),
                        it.kind().equals("DECLINE") ? null : it.reference(),
                        it.amount().minor(),
                        it.captureReference()));
            }
        }
        if (payment.returned() != null) {
            moved.add(new Moved("REFUNDS", null, refunds, null));
        }
        return moved;
    }

    /** A capture for a cancelled order is refunded within the time limit (I8). */
    static void lateCaptures(Facts facts, Findings found) {
        Duration bound = facts.evidence.limits().refund();
        Map<UUID, Long> kept = kept(facts);
        Map<String, Instant> refunds = new HashMap<>();
        for (Entry entry : facts.evidence.books().ledger()) {
            if (entry.kind().equals("REFUND")) {
                refunds.put(entry.captureReference(), entry.at());
            }
        }
        for (Entry capture : facts.evidence.books().ledger()) {
            var cancelled =
                    Optional.ofNullable(capture.orderId()).flatMap(order -> facts.firstEvent(order, "order.cancelled"));
            if (!capture.kind().equals("CAPTURE") || cancelled.isEmpty() || kept.containsKey(capture.orderId())) {
                continue;
            }
            Instant at = cancelled.get().at();
            Instant latest = (capture.at().isAfter(at) ? capture.at() : at).plus(bound);
            Instant refunded = refunds.get(capture.reference());
            String what = "capture " + capture.reference() + " of cancelled order";
            if (refunded == null) {
                found.add(what, capture.orderId(), "refunded by " + latest, "never refunded");
            } else if (refunded.isAfter(latest)) {
                found.addDelay(what, capture.orderId(), "refunded by " + latest, refunded);
            }
        }
    }

    private static Map<UUID, Long> kept(Facts facts) {
        return facts.evidence.books().payments().stream()
                .filter(it -> it.kept() != null)
                .collect(Collectors.toMap(
                        Payment::orderId, it -> Objects.requireNonNull(it.kept()), (one, other) -> one));
    }

    static Map<UUID, List<Entry>> byOrder(Facts facts) {
        return facts.evidence.books().ledger().stream()
                .filter(entry -> entry.orderId() != null)
                .collect(Collectors.groupingBy(Entry::orderId));
    }
}
