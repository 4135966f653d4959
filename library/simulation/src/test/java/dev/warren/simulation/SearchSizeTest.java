package dev.warren.simulation;

import static dev.warren.simulation.Sales.CHARGE;
import static dev.warren.simulation.Sales.REFUND;
import static dev.warren.simulation.Sales.SALE;
import static dev.warren.simulation.Sales.sale;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.Sales.Closed;
import dev.warren.simulation.Sales.Sale;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The verifier answers within its budget, or says what it has covered. */
@Tag("slow")
class SearchSizeTest {

    private static final SagaDefinition<Sale> THREE_CALLS = sale().parallel(p -> p.step(
                            "buyer", call("buyer", it -> new Sale(it.id(), "bob", it.cents(), it.count(), it.items())))
                    .step("price", call("price", it -> it.costing(90)))
                    .step("stock", call("stock", it -> it.counting(1 - it.count()))))
            .onFailure(Closed.class, (it, reason) -> new Closed(it.id(), reason, 0));

    private static Consumer<StepBuilder<Sale>> call(String name, UnaryOperator<Sale> keep) {
        return s -> s.call(CHARGE, it -> name, (it, result) -> keep.apply(it))
                .timeout(ofMinutes(1))
                .compensate(REFUND, it -> name);
    }

    @Test
    void three_calls_in_parallel_are_verified_with_the_default_bounds() {
        var result = SagaVerifier.verify(THREE_CALLS, SALE);

        assertThat(result.states()).isLessThan(25_000);
        assertThat(result.statesAtBound()).isZero();
    }

    @Test
    void a_search_beyond_its_budget_names_bounds_with_which_it_finishes() {
        assertThatThrownBy(SagaVerifier.of(THREE_CALLS, SALE).maxStates(1_400)::verify)
                .hasMessageContainingAll(
                        "is not verified", "No sequence of up to", "With faultySteps(1), it is verified");

        SagaVerifier.of(THREE_CALLS, SALE).maxStates(1_400).faultySteps(1).verify();
    }

    @Test
    void a_search_beyond_its_budget_still_finds_a_deep_fault_of_one_step() {
        var full = new Sale("s1", "bob", 90, 1, SALE.items());
        var verifier = SagaVerifier.of(THREE_CALLS, SALE)
                .invariant(
                        "a full sale is never parked",
                        it -> it.status() != SagaStatus.PARKED || !it.data().equals(full))
                .maxStates(1_400);

        assertThatThrownBy(verifier::verify).hasMessageContaining("\"a full sale is never parked\" does not hold");
    }

    @Test
    void the_work_of_a_long_list_ends_the_search_long_before_the_number_of_states() {
        List<String> items = IntStream.range(0, 60).mapToObj(it -> "item" + it).toList();
        var saga = sale().<String>forEach(
                        "item",
                        Sale::items,
                        it -> it,
                        s -> s.call(REFUND, it -> it.item())
                                .timeout(ofMinutes(1))
                                .noCompensation());
        var verifier = SagaVerifier.of(saga, new Sale("s1", "ann", 1, 0, items))
                .budget(new Budget(Budget.MOST_STATES, 100_000));

        assertThatThrownBy(verifier::verify).hasMessageContainingAll("is not verified", "fewer items");
    }
}
