package dev.warren.simulation;

import static dev.warren.simulation.ConstructBugsTest.confusing;
import static dev.warren.simulation.Sales.CHARGE;
import static dev.warren.simulation.Sales.REFUND;
import static dev.warren.simulation.Sales.SALE;
import static dev.warren.simulation.Sales.sale;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import dev.warren.messaging.Retries;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.Sales.Added;
import dev.warren.simulation.Sales.Closed;
import dev.warren.simulation.Sales.Deliver;
import dev.warren.simulation.Sales.Delivered;
import dev.warren.simulation.Sales.Sale;
import dev.warren.simulation.Sales.Signed;
import dev.warren.simulation.Sales.Withdrawn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the reduced search with one that visits every state. {@code -Dwarren.long=true} tries every small saga. */
@Tag("slow")
class ReductionTest {

    private static final boolean IS_LONG = Boolean.getBoolean("warren.long");
    private static final long SEED = TestSeed.of(ReductionTest.class);

    record Refused(String sale) {}

    record Undone(String sale) {}

    private enum Kind {
        CALL,
        EVENT,
        CONFIRMED_EVENT;

        Consumer<StepBuilder<Sale>> step(String name, boolean isCompensated) {
            return step -> {
                step.timeout(ofMinutes(1)).retries(Retries.times(1, ofSeconds(1)));
                if (this == CALL) {
                    step.call(CHARGE, it -> name, (it, result) -> it.adding(name, 3));
                } else {
                    step.publish(Deliver.class, it -> new Deliver(it.id(), name))
                            .completesOn(Delivered.class, (it, reply) -> it.adding(name, 3))
                            .failsOn(Refused.class);
                }
                if (isCompensated && this == CALL) {
                    step.compensate(REFUND, it -> name);
                } else if (isCompensated) {
                    step.compensate(Added.class, it -> new Added(it.id(), name));
                }
                if (isCompensated && this == CONFIRMED_EVENT) {
                    step.compensatedOn(Undone.class);
                }
            };
        }
    }

    private enum Shape {
        SEQUENCE,
        PARALLEL,
        ALTERNATIVE,
        CONTINUES,
        PIVOT,
        AFTER_PIVOT,
        LOOP;

        SagaDefinition<Sale> of(Kind first, Kind second) {
            var a = first.step("a", true);
            var b = second.step("b", true);
            return switch (this) {
                case SEQUENCE -> sale().step("a", a).step("b", b);
                case PARALLEL -> sale().parallel(p -> p.step("a", a).step("b", b));
                case ALTERNATIVE -> sale().step("a", a).orElse("b", b);
                case CONTINUES ->
                    sale().step("a", a.andThen(s -> s.continuesOnTimeout(it -> it.costing(0))))
                            .step("b", b);
                case PIVOT ->
                    sale().step("a", a).step("b", second.step("b", false).andThen(StepBuilder::pivot));
                case AFTER_PIVOT ->
                    sale().step("a", first.step("a", false).andThen(StepBuilder::pivot))
                            .step("b", second.step("b", false));
                case LOOP ->
                    sale().repeat("loop", it -> it.items().size() < 3, body -> body.step("a", a))
                            .step("b", b);
            };
        }
    }

    private enum Extra {
        NONE,
        CANCELLATION,
        OPERATOR,
        UPDATE
    }

    private record Case(Shape shape, Kind first, Kind second, Extra extra, int retries, int faultySteps) {

        SagaDefinition<Sale> saga() {
            var saga = shape.of(first, second).onFailure(Closed.class, (it, reason) -> new Closed(it.id(), reason, 0));
            return switch (extra) {
                case CANCELLATION -> saga.cancelsOn(Withdrawn.class);
                case UPDATE -> saga.updatesOn(Signed.class, (it, signed) -> it.counting(1));
                case NONE, OPERATOR -> saga;
            };
        }

        SagaVerifier<Sale> bound(SagaVerifier<Sale> verifier) {
            return verifier.retries(retries).faultySteps(faultySteps).operatorActions(extra == Extra.OPERATOR ? 1 : 0);
        }
    }

    private record Observation(String state, String reason) {}

    /** A short run takes one case of each shape. */
    private static List<Case> cases() {
        var random = new Random(SEED);
        var all = new ArrayList<Case>();
        for (Shape shape : Shape.values()) {
            var cases = new ArrayList<Case>();
            for (Kind first : Kind.values()) {
                for (Kind second : Kind.values()) {
                    for (Extra extra : Extra.values()) {
                        // Retries in two faulty steps are more than the unreduced search can do in a test.
                        cases.add(new Case(shape, first, second, extra, 1, 1));
                        cases.add(new Case(shape, first, second, extra, 0, 2));
                    }
                }
            }
            Collections.shuffle(cases, random);
            all.addAll(IS_LONG ? cases : cases.subList(0, 1));
        }
        return all;
    }

    @Test
    void invariants_see_the_same_states() {
        for (Case next : cases()) {
            var all = observe(next.bound(SagaVerifier.of(next.saga(), SALE)).unreduced());
            var reduced = observe(next.bound(SagaVerifier.of(next.saga(), SALE)));

            assertThat(all.stream().filter(it -> !reduced.contains(it)))
                    .as("lost in %s", next)
                    .isEmpty();
            assertThat(states(reduced)).as("the states of %s", next).isEqualTo(states(all));
        }
    }

    private static Set<Observation> observe(SagaVerifier<Sale> verifier) {
        var seen = new HashSet<Observation>();
        verifier.invariant("is noted", it -> note(seen, it, null))
                .atEnd("is noted", (it, inEffect) -> note(seen, it, inEffect))
                .maxStates(Budget.MOST_STATES)
                .verify();
        return seen;
    }

    private static boolean note(Set<Observation> seen, SagaState<Sale> saga, Set<String> inEffect) {
        var steps = new TreeMap<String, Object>();
        saga.steps().forEach((name, step) -> steps.put(name, step.status()));
        seen.add(new Observation("" + saga.status() + steps + saga.data() + inEffect, saga.reason()));
        return true;
    }

    private static Set<String> states(Set<Observation> observations) {
        return observations.stream().map(Observation::state).collect(Collectors.toSet());
    }

    @Test
    void an_input_that_the_saga_loses_is_found_after_the_same_number_of_moves() {
        var random = new Random(SEED);
        var inputs = List.of(
                SagaInput.CallSucceeded.class,
                SagaInput.CallFailed.class,
                SagaInput.Answered.class,
                SagaInput.Received.class);
        int faults = 0;
        for (Case next : cases()) {
            SagaStatus status = random.nextBoolean() ? SagaStatus.COMPENSATING : SagaStatus.COMPENSATED;
            var lost = inputs.get(random.nextInt(inputs.size()));
            var lengths = new ArrayList<Long>();
            for (boolean isReduced : List.of(false, true)) {
                var verifier = next.bound(confusing(
                        next.saga(),
                        SALE,
                        (state, input) -> state.status() == status && lost.isInstance(input) ? null : input));
                lengths.add(movesToFault(isReduced ? verifier : verifier.unreduced()));
            }

            assertThat(lengths.get(1))
                    .as("%s loses %s when %s", next, lost, status)
                    .isEqualTo(lengths.get(0));
            faults += lengths.get(0) > 0 ? 1 : 0;
        }
        assertThat(faults).isPositive();
    }

    private static long movesToFault(SagaVerifier<Sale> verifier) {
        try {
            verifier.maxStates(Budget.MOST_STATES).verify();
            return 0;
        } catch (AssertionError fault) {
            assertThat(fault).hasMessageContaining("has a fault");
            return fault.getMessage()
                    .lines()
                    .filter(it -> it.strip().startsWith("// "))
                    .count();
        }
    }

    @Test
    void a_fault_that_only_one_reason_shows_is_found_but_none_is_invented() {
        var saga = Shape.PARALLEL.of(Kind.CALL, Kind.EVENT);
        var throwing = saga.onFailure(
                Closed.class, (it, reason) -> new Closed(it.id(), reason, 1 / reason.compareTo("a timed out")));

        ConstructBugsTest.assertFault(SagaVerifier.of(throwing, SALE).retries(0), "ArithmeticException");
        SagaVerifier.of(saga, SALE)
                .retries(0)
                .invariant(
                        "a step that is refused is the reason, or follows it",
                        it -> !"b failed: Refused".equals(it.reason())
                                || it.step("b").round() == 0)
                .verify();
    }
}
