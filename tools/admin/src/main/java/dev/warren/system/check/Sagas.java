package dev.warren.system.check;

import dev.warren.system.check.Facts.Aggregate;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Violation.Findings;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Checks the state transitions of the orders and the other aggregates. */
final class Sagas {

    private static final Set<String> CREDIT_REFUSALS =
            Set.of("UNKNOWN_USER", "INSUFFICIENT_CREDIT", "CURRENCY_MISMATCH");

    private static final Set<String> FINAL_PAYMENT_EVENTS =
            Set.of("payment.declined", "payment.refunded", "payment.charged-back");

    private Sagas() {}

    /** Every stored order is confirmed or cancelled, and settled (I3). */
    static void settled(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            if (order.isOpen()) {
                found.add("order", order.id(), "CONFIRMED or CANCELLED", order.status());
            } else if (!order.isSettled()) {
                found.add("cancelled order", order.id(), "settled", "waiting for " + order.outstanding());
            }
        }
    }

    /** An order enters each state at most once, and its stored status matches its last event (I3). */
    static void end(Facts facts, Findings found) {
        Map<UUID, Set<String>> paymentAnswers = facts.events.stream()
                .filter(event -> event.order() != null)
                .filter(event -> FINAL_PAYMENT_EVENTS.contains(event.kind()))
                .collect(Collectors.groupingBy(Event::order, Collectors.mapping(Event::type, Collectors.toSet())));
        for (Order order : facts.evidence.books().orders()) {
            List<Event> history = facts.transitionsOf(order.id());
            if (order.isSettled() && order.status().equals("CANCELLED") && !order.isFree()) {
                answered(order, facts, paymentAnswers.getOrDefault(order.id(), Set.of()), found);
            }
            var entered = new HashSet<String>();
            for (Event event : history) {
                if (!entered.add(event.kind())) {
                    found.add("order", order.id(), "only one " + event.kind(), "repeated as event " + event.id());
                }
            }
            if (!history.isEmpty()) {
                found.equal(
                        "status of order",
                        order.id(),
                        SagaTable.after(history.getLast().kind())
                                .map(SagaTable.Stage::status)
                                .orElse(null),
                        order.status());
                found.equal("reason of order", order.id(), history.getLast().reason(), order.reason());
            }
        }
    }

    /** The replies that settled an order must have been published. */
    private static void answered(Order order, Facts facts, Set<String> paymentAnswers, Findings found) {
        if (!CREDIT_REFUSALS.contains(order.reason())
                && facts.creditOf(order.id()).noneMatch(event -> event.kind().equals("user.credit-released"))) {
            found.add("settled order", order.id(), "a user.credit-released event", "missing");
        }
        if (facts.firstEvent(order.id(), "order.payment-requested").isPresent() && paymentAnswers.isEmpty()) {
            found.add(
                    "settled order",
                    order.id(),
                    "a payment.declined, payment.refunded or payment.charged-back event",
                    "missing");
        }
    }

    /** Each aggregate's events have no gaps, and follow the {@link SagaTable} (I4). */
    static void steps(Facts facts, Findings found) {
        facts.histories.forEach((aggregate, history) -> {
            gapless(aggregate, history, found);
            switch (aggregate.noun()) {
                case "order" -> {
                    Amount total = history.getFirst().amount();
                    var table = total != null && total.minor() == 0 ? SagaTable.FREE_ORDER : SagaTable.ORDER;
                    follow(table, aggregate, facts.historyOf(aggregate.id()), facts, found);
                    if (!facts.orders.containsKey(aggregate.id())) {
                        found.add("events of order", aggregate.id(), "a stored order", "missing");
                    }
                }
                case "payment" -> follow(SagaTable.PAYMENT, aggregate, history, facts, found);
                case "user" -> {
                    if (history.getFirst().kind().startsWith("user.credit-re")) {
                        follow(SagaTable.CREDIT, aggregate, history, facts, found);
                    }
                }
                default -> {}
            }
        });
    }

    /** The stored sequence number of an order is that of its last event (I4). */
    static void sequencesOfOrders(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            lastSequence("order", order.id(), order.sequence(), facts, found);
        }
    }

    /** The stored sequence number of a user is that of the user's last event (I4). */
    static void sequencesOfUsers(Facts facts, Findings found) {
        facts.evidence.books().accounts().forEach(it -> lastSequence("user", it.userId(), it.sequence(), facts, found));
    }

    private static void lastSequence(String noun, UUID id, long sequence, Facts facts, Findings found) {
        var history = facts.histories.getOrDefault(new Aggregate(noun, id), List.of());
        long last = history.isEmpty() ? 0 : history.getLast().sequence();
        found.equal("sequence of " + noun, id, last, sequence);
    }

    private static void gapless(Aggregate aggregate, List<Event> history, Findings found) {
        var sequences = history.stream().map(Event::sequence).distinct().toList();
        var expected = LongStream.rangeClosed(1, sequences.size()).boxed().toList();
        found.equal("sequence numbers of", aggregate, expected, sequences);
    }

    private static void follow(
            Set<SagaTable.Row> table, Aggregate aggregate, List<Event> history, Facts facts, Findings found) {
        String before = null;
        for (Event event : history) {
            Set<String> places = SagaTable.BETWEEN.get(event.kind());
            if (places != null) {
                if (!places.contains(Objects.toString(before, "nothing"))) {
                    found.add(event.kind() + " of", aggregate, "after " + places, "after " + before);
                }
                continue;
            }
            var step = new SagaTable.Row(before, event.kind(), event.reason(), causeOf(event, facts));
            if (!table.contains(step)) {
                found.add("step " + event.sequence() + " of", aggregate, "a step that the saga allows", step);
            }
            before = event.kind();
        }
    }

    private static @Nullable String causeOf(Event event, Facts facts) {
        if (event.cause() == null) {
            return null;
        }
        Event cause = facts.byId.get(event.cause());
        return cause == null ? "a message that was never published: " + event.cause() : cause.kind();
    }
}
