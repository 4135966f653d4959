package dev.warren.system.check;

import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks when waiting orders timed out: I9. */
final class Deadlines {

    /** Databases keep microseconds, and events may keep less. */
    private static final Duration ROUNDING = Duration.ofMillis(1);

    private static final Duration LONGEST_DELAY = Duration.ofDays(60);

    private Deadlines() {}

    static void kept(Facts facts, Findings found) {
        // payment-service decides how long the customer and the bank may take.
        var delayed = facts.events.stream()
                .filter(it ->
                        it.kind().equals("payment.action-required") || it.kind().equals("payment.settling"))
                .map(Event::order)
                .collect(Collectors.toSet());
        for (Order order : facts.evidence.books().orders()) {
            Limits limits =
                    facts.evidence.limits().withOutages(delayed.contains(order.id()) ? LONGEST_DELAY : Duration.ZERO);
            List<Event> history = facts.transitionsOf(order.id());
            for (int i = 0; i < history.size(); i++) {
                Optional<Event> next = i + 1 < history.size() ? Optional.of(history.get(i + 1)) : Optional.empty();
                kept(order, history.get(i), next, facts.evidence.takenAt(), limits, found);
            }
        }
    }

    private static void kept(
            Order order, Event waiting, Optional<Event> next, Instant takenAt, Limits limits, Findings found) {
        var stageTimeout =
                SagaTable.after(waiting.kind()).map(SagaTable.Stage::timeout).orElse(null);
        Duration limit = stageTimeout == null ? null : stageTimeout.limit().apply(limits);
        if (stageTimeout == null || limit == null) {
            return;
        }
        String timeout = stageTimeout.reason();
        Instant due = waiting.at().plus(limit);
        Instant ended = next.map(Event::at).orElse(takenAt);
        boolean fired = next.isPresent() && timeout.equals(next.get().reason());
        if (fired && ended.plus(limits.clocks()).plus(ROUNDING).isBefore(due)) {
            found.add(timeout + " of order", order.id(), "not before " + due, ended);
        }
        if (ended.isAfter(due.plus(limits.slack()))) {
            // An order that is still open violates I3 as well.
            found.addDelay(
                    "deadline of order " + order.id() + " after",
                    waiting.kind(),
                    "no later than " + due.plus(limits.slack()),
                    ended);
        }
    }
}
