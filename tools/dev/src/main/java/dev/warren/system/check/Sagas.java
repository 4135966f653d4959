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

/** The way of every order, and of every other aggregate. */
final class Sagas {

    private static final Set<String> CREDIT_REFUSALS =
            Set.of("UNKNOWN_USER", "INSUFFICIENT_CREDIT", "CURRENCY_MISMATCH");

    private static final Set<String> FINAL_PAYMENT_EVENTS =
            Set.of("payment.declined", "payment.refunded", "payment.charged-back");

    private Sagas() {}

    /** I3, of the orders alone. */
    static void settled(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            if (order.isOpen()) {
                found.add("order", order.id(), "CONFIRMED or CANCELLED", order.status());
            } else if (!order.isSettled()) {
                found.add("cancelled order", order.id(), "settled", "waiting for " + order.outstanding());
            }
        }
    }

    /** I3, of what they said. */
    static void end(Facts facts, Findings found) {
        Map<UUID, Set<String>> paymentAnswers = facts.events.stream()
                .filter(event -> event.order() != null)
                .filter(event -> FINAL_PAYMENT_EVENTS.contains(event.kind()))
                .collect(Collectors.groupingBy(Event::order, Collectors.mapping(Event::type, Collectors.toSet())));
        for (Order order : facts.evidence.books().orders()) {
            List<Event> life = facts.lifeOf(order.id());
            if (order.isSettled() && order.status().equals("CANCELLED") && !order.isFree()) {
                answered(order, facts, paymentAnswers.getOrDefault(order.id(), Set.of()), found);
            }
            var entered = new HashSet<String>();
            for (Event event : life) {
                if (!entered.add(event.kind())) {
                    found.add("order", order.id(), "only one " + event.kind(), "repeated as event " + event.id());
                }
            }
            if (!life.isEmpty()) {
                found.equal(
                        "status of order",
                        order.id(),
                        SagaTable.after(life.getLast().kind())
                                .map(SagaTable.Stage::status)
                                .orElse(null),
                        order.status());
                found.equal("reason of order", order.id(), life.getLast().reason(), order.reason());
            }
        }
    }

    /** What a settled order says it has heard must have been said. */
    private static void answered(Order order, Facts facts, Set<String> paymentAnswers, Findings found) {
        if (!CREDIT_REFUSALS.contains(order.reason())
                && facts.creditOf(order.id()).noneMatch(event -> event.kind().equals("user.credit-released"))) {
            found.add("settled order", order.id(), "a user.credit-released event", "missing");
        }
        if (facts.said(order.id(), "order.payment-requested").isPresent() && paymentAnswers.isEmpty()) {
            found.add(
                    "settled order",
                    order.id(),
                    "a payment.declined, payment.refunded or payment.charged-back event",
                    "missing");
        }
    }

    /** I4. */
    static void steps(Facts facts, Findings found) {
        facts.lives.forEach((aggregate, life) -> {
            gapless(aggregate, life, found);
            switch (aggregate.noun()) {
                case "order" -> {
                    Amount total = life.getFirst().amount();
                    var table = total != null && total.minor() == 0 ? SagaTable.FREE_ORDER : SagaTable.ORDER;
                    follow(table, aggregate, facts.historyOf(aggregate.id()), facts, found);
                    if (!facts.orders.containsKey(aggregate.id())) {
                        found.add("events of order", aggregate.id(), "a stored order", "missing");
                    }
                }
                case "payment" -> follow(SagaTable.PAYMENT, aggregate, life, facts, found);
                case "user" -> {
                    if (life.getFirst().kind().startsWith("user.credit-re")) {
                        follow(SagaTable.CREDIT, aggregate, life, facts, found);
                    }
                }
                default -> {}
            }
        });
    }

    /** I4. */
    static void sequencesOfOrders(Facts facts, Findings found) {
        for (Order order : facts.evidence.books().orders()) {
            lastSaid("order", order.id(), order.sequence(), facts, found);
        }
    }

    /** I4. */
    static void sequencesOfUsers(Facts facts, Findings found) {
        facts.evidence.books().accounts().forEach(it -> lastSaid("user", it.userId(), it.sequence(), facts, found));
    }

    private static void lastSaid(String noun, UUID id, long sequence, Facts facts, Findings found) {
        var life = facts.lives.getOrDefault(new Aggregate(noun, id), List.of());
        long last = life.isEmpty() ? 0 : life.getLast().sequence();
        found.equal("sequence of " + noun, id, last, sequence);
    }

    private static void gapless(Aggregate aggregate, List<Event> life, Findings found) {
        var sequences = life.stream().map(Event::sequence).distinct().toList();
        var expected = LongStream.rangeClosed(1, sequences.size()).boxed().toList();
        found.equal("sequence numbers of", aggregate, expected, sequences);
    }

    private static void follow(
            Set<SagaTable.Row> table, Aggregate aggregate, List<Event> life, Facts facts, Findings found) {
        String before = null;
        for (Event event : life) {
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
