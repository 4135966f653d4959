package dev.warren.simulation.generated;

import dev.warren.simulation.generated.Part.Action;
import dev.warren.simulation.generated.Part.Compensation;
import dev.warren.simulation.generated.Part.Shape;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Checks that the steps in effect are those that an instance's final event implies.
 *
 * @param startedWith null if an event has started the instance, which any release may have handled
 * @param lostAlternatives whether a release that has removed the alternatives was deployed
 */
record Ledger(Evidence evidence, Release<?> startedWith, boolean lostAlternatives) {

    void check(Verdict verdict) {
        var ending = evidence.ending();
        Plan plan = evidence.plan();
        var receipts = new TreeSet<String>();
        for (Part part : plan.parts()) {
            var times = part.requests().stream()
                    .map(it -> evidence.effects().getOrDefault(it, 0L))
                    .toList();
            boolean dependsOnUpdate = ending.completed()
                    && ending.basket().wasExtended()
                    && (part.isConditional() || part.shape() == Shape.LIST);
            verdict.check(
                    dependsOnUpdate ? Rule.DATA_AGREES_WITH_STEPS : Rule.EFFECTS_FIT_THE_OUTCOME,
                    times.stream().allMatch(it -> it <= 1)
                            && (ending.completed() ? fitsSuccess(part, times) : fitsFailure(part, times)),
                    part.name() + " is in effect " + times);
            part.requests().stream()
                    .filter(it -> part.isAnswered() && evidence.effects().getOrDefault(it, 0L) > 0)
                    .map(it -> Basket.receipt(plan.name(), it))
                    .filter(it -> ending.basket().receipts().contains(it) || !mayBeAbandoned(part))
                    .forEach(receipts::add);
        }
        verdict.check(
                Rule.EFFECTS_FIT_THE_OUTCOME,
                evidence.effects().containsKey(Plan.OWN) == (!ending.completed() && plan.has(Feature.ONLY_COMPENSATES)),
                "the caller's own step");
        var known = ending.basket().receipts().stream()
                .filter(it -> it.contains("/"))
                .sorted()
                .toList();
        verdict.check(Rule.DATA_IS_KEPT, !ending.completed() || known.equals(List.copyOf(receipts)), "the receipts");
        if (startedWith != null) {
            String voucher = startedWith.addsStep() ? Release.VOUCHER : null;
            verdict.check(Rule.DATA_IS_KEPT, Objects.equals(ending.voucher(), voucher), "the voucher");
        }
    }

    /** After a step that was skipped, a removed alternative is like any removed step: the saga does not await it. */
    private boolean mayBeAbandoned(Part part) {
        return lostAlternatives
                && part.shape() == Shape.ALTERNATIVE
                && evidence.requests(part.name()).findAny().isEmpty();
    }

    /** @param times how often each of the step's requests is in effect */
    private boolean fitsFailure(Part part, List<Long> times) {
        if (lostAlternatives && part.shape() == Shape.ALTERNATIVE) {
            // A removed step is never compensated.
            return times.getFirst() == 0;
        }
        return !times.contains(1L) || (part.compensation() == Compensation.NOT_NEEDED && part.shape() != Shape.PIVOT);
    }

    private boolean fitsSuccess(Part part, List<Long> times) {
        // Either release may have finished an instance that the first one started.
        if (!(part.isAnswered() || part.action() == Action.NOTIFICATION)
                || (part.name().equals(Plan.ADDED) && evidence.ending().voucher() == null)) {
            return true;
        }
        Basket basket = evidence.ending().basket();
        boolean runs = !part.isConditional() || evidence.terms().extra() || basket.wasExtended();
        long sum = times.stream().mapToLong(it -> it).sum();
        return switch (part.shape()) {
            case ALTERNATIVE -> runs ? sum == 1 : times.getFirst() == 0 && (sum == 1 || lostAlternatives);
            case CONTINUES_ON_TIMEOUT ->
                sum == (runs && !basket.receipts().contains(Basket.timeout(part.name())) ? 1 : 0);
            case LIST -> sum == (runs ? basket.items().size() : 0);
            case PLAIN, PIVOT, LOOP -> sum == (runs ? times.size() : 0);
        };
    }
}
