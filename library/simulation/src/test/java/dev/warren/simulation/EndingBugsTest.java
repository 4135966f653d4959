package dev.warren.simulation;

import static dev.warren.simulation.ConstructBugsTest.assertFault;
import static dev.warren.simulation.ConstructBugsTest.confusing;
import static dev.warren.simulation.Sales.SALE;
import static dev.warren.simulation.Sales.call;
import static dev.warren.simulation.Sales.deliver;
import static dev.warren.simulation.Sales.sale;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.simulation.Sales.Added;
import dev.warren.simulation.Sales.Closed;
import dev.warren.simulation.Sales.Sale;
import dev.warren.simulation.Sales.Signed;
import dev.warren.simulation.Sales.Withdrawn;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plants dead ends and bugs in long loops, each with a correct saga that must be accepted. */
@Tag("slow")
class EndingBugsTest {

    private static final SagaDefinition<Sale> PAID =
            sale().step("pay", s -> call(s, it -> it).pivot());

    private static SagaDefinition<Sale> rates(
            SagaDefinition<Sale> before, Predicate<Sale> condition, UnaryOperator<Sale> paid) {
        return before.repeat(
                "rates", condition, body -> body.step("rate", s -> call(s, paid).noCompensation()));
    }

    private static SagaVerifier<Sale> without(Class<? extends SagaInput> repair, SagaDefinition<Sale> saga) {
        return confusing(saga, SALE, (state, input) -> repair.isInstance(input) ? null : input);
    }

    @Test
    void a_wait_that_no_operator_can_end() {
        var silent = PAID.step("deliver", Sales::deliver);
        var unsigned = PAID.step("sign", s -> s.completesOn(Signed.class).noTimeout());
        var unsignedFirst = sale().step("sign", s -> s.completesOn(Signed.class).noTimeout());
        var charged = sale().step("charge", Sales::charge);

        assertFault(without(SagaInput.Skip.class, silent), "dead end", "[deliver]");
        assertFault(without(SagaInput.Skip.class, unsigned), "dead end", "[sign]");
        assertFault(without(SagaInput.Cancel.class, unsignedFirst), "dead end", "[sign]");
        assertFault(without(SagaInput.MarkCompensated.class, charged), "dead end", "[charge]");
        for (var saga : List.of(silent, unsigned, unsignedFirst, charged)) {
            SagaVerifier.of(saga, SALE).operatorActions(2).verify();
        }
    }

    @Test
    void an_operator_ends_a_loop_after_the_pivot() {
        var saga = rates(PAID, it -> it.count() < 2, it -> it.counting(1));

        SagaVerifier.of(saga, SALE).operatorActions(1).verify();
        assertFault(
                confusing(saga, SALE, (state, input) -> input.equals(new SagaInput.Skip("s1", "rates")) ? null : input),
                "dead end");
    }

    @Test
    void a_function_that_needs_the_reply_of_a_step_that_an_operator_has_skipped() {
        var saga = PAID.step("invoice", s -> call(s, it -> it.adding("invoice", 9)))
                .onSuccess(Closed.class, it -> new Closed(it.id(), it.items().get(1), it.cents()));

        SagaVerifier.verify(saga, SALE);
        assertFault(SagaVerifier.of(saga, SALE).operatorActions(1), "IndexOutOfBounds", "is skipped by an operator");
    }

    @Test
    void a_cancellation_does_not_end_a_loop_after_the_pivot() {
        SagaVerifier.verify(rates(sale(), it -> true, it -> it.counting(1)).cancelsOn(Withdrawn.class), SALE);

        assertFault(
                SagaVerifier.of(rates(PAID, it -> true, it -> it.counting(1)).cancelsOn(Withdrawn.class), SALE),
                "Loop rates never ends",
                "After the pivot");
    }

    @Test
    void a_counter_that_misses_the_end_of_its_loop() {
        var exact = rates(sale(), it -> it.count() != 2, it -> it.counting(1));

        SagaVerifier.verify(exact, SALE);
        assertFault(SagaVerifier.of(rates(sale(), it -> it.count() < 2, it -> it.counting(-1)), SALE), "never ends");
        assertFault(
                SagaVerifier.of(exact.updatesOn(Signed.class, (it, signed) -> it.counting(5), "rates"), SALE),
                "Loop rates never ends from the data");
    }

    @Test
    void a_list_may_grow_in_a_loop_if_it_is_bounded() {
        var twelve = rates(sale(), it -> it.items().size() < 12, it -> it.adding("receipt", 99));
        var lastTwenty = rates(sale(), it -> true, it -> it.adding("receipt", 20));
        var unbounded = rates(sale(), it -> true, it -> it.adding("receipt", Integer.MAX_VALUE));

        assertThat(SagaVerifier.verify(twelve, SALE).toString()).doesNotContain("never completed");
        SagaVerifier.of(lastTwenty, SALE).cancellation().verify();
        assertFault(SagaVerifier.of(unbounded, SALE).cancellation(), "The data grows with each iteration");
    }

    @Test
    void a_loop_may_need_several_updates() {
        Predicate<Sale> lacksSignatures = it -> it.count() < 2;
        var waiting = sale().repeat("signing", lacksSignatures, body -> body.sleep("day", ofDays(1)))
                .step("deliver", s -> deliver(s));

        assertThat(SagaVerifier.verify(waiting.updatesOn(Signed.class, (it, signed) -> it.counting(1), "signing"), SALE)
                        .toString())
                .doesNotContain("never completed", "never ran");
        assertFault(
                SagaVerifier.of(waiting.updatesOn(Added.class, (it, added) -> it.adding("x", 2), "signing"), SALE),
                "Loop signing never ends");
    }

    @Test
    void a_loop_may_end_by_its_timeouts() {
        SagaVerifier.verify(
                sale().repeat(
                                "dunning",
                                it -> it.count() < 8,
                                body -> body.step("remind", s -> deliver(s).continuesOnTimeout(it -> it.counting(1)))),
                SALE);
    }

    @Test
    void a_bug_in_a_late_iteration_or_after_a_long_loop() {
        var twelve = rates(sale(), it -> it.count() < 12, it -> it.counting(1));

        assertFault(
                SagaVerifier.of(
                        twelve.onSuccess(
                                Closed.class,
                                it -> new Closed(it.id(), it.items().get(12), 0)),
                        SALE),
                "IndexOutOfBounds",
                "rate[12] takes effect");
        assertFault(
                SagaVerifier.of(
                        rates(
                                sale(),
                                it -> it.count() < 500,
                                it -> it.counting(1).costing(100 / (400 - it.count()))),
                        SALE),
                "ArithmeticException",
                "after 401 iterations");
    }

    @Test
    void a_condition_skips_a_sleep_or_a_loop() {
        var saga = rates(sale().sleep("grace", ofDays(1)).when(it -> it.cents() > 100), it -> true, it -> it)
                .when(it -> it.cents() > 100);

        SagaVerifier.verify(saga, SALE);
        assertFault(SagaVerifier.of(saga, SALE.costing(101)), "Loop rates never ends");
    }
}
