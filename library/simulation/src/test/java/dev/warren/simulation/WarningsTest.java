package dev.warren.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class WarningsTest {
    record Loan(String id, String member) {}

    record Lend(String loan, String book) {}

    record TakeBack(String loan, String book) {}

    record Lent(String loan) {}

    record Refused(String loan) {}

    private static final SagaDefinition<Loan> LOAN = SagaDefinition.of("loan", Loan.class, Loan::id);
    private static final Loan SAMPLE = new Loan("L", "M");

    private static <T> StepBuilder<T> lend(StepBuilder<T> step, Function<T, String> book) {
        return step.publish(Lend.class, it -> new Lend("L", book.apply(it)))
                .completesOn(Lent.class)
                .failsOn(Refused.class)
                .timeout(Duration.ofMinutes(1));
    }

    private static Consumer<StepBuilder<Loan>> lending(String book, TakeBack undo) {
        return s -> lend(s, it -> book).compensate(TakeBack.class, it -> undo);
    }

    private static void assertWarns(SagaDefinition<Loan> saga, String warning) {
        assertThat(SagaVerifier.verify(saga, SAMPLE).warnings()).anyMatch(it -> it.contains(warning));
        assertThat(SagaVerifier.of(saga, SAMPLE).accept("atlas").verify().warnings())
                .isEmpty();
    }

    @Test
    void a_correct_saga_gets_no_warning_and_a_verdict_that_states_its_scope() {
        var result = SagaVerifier.verify(
                LOAN.step("novel", lending("novel", new TakeBack("L", "novel")))
                        .step("atlas", lending("atlas", new TakeBack("L", "atlas"))),
                SAMPLE);

        assertThat(result.warnings()).isEmpty();
        assertThat(result.toString()).contains("not what a request or a compensation means");
    }

    @Test
    void a_compensation_repeats_its_request() {
        assertWarns(
                LOAN.step("atlas", s -> lend(s, it -> "atlas").compensate(Lend.class, it -> new Lend("L", "atlas"))),
                "equals its own request");
    }

    @Test
    void two_steps_or_items_have_the_same_compensation() {
        var undo = new TakeBack("L", "novel");
        assertWarns(
                LOAN.step("novel", lending("novel", undo)).step("atlas", lending("atlas", undo)),
                "the same compensation as step novel");
        assertWarns(
                LOAN.<String>forEach(
                        "atlas",
                        it -> List.of("a", "b"),
                        it -> it,
                        s -> lend(s, it -> it.item()).compensate(TakeBack.class, it -> undo)),
                "another of its items");
    }

    @Test
    void a_compensation_has_another_subject() {
        assertWarns(
                LOAN.step("atlas", lending("atlas", new TakeBack("M", "atlas"))), "subject is not that of its request");
    }

    @Test
    void a_step_after_the_pivot_can_be_refused() {
        assertWarns(
                LOAN.step("novel", s -> lend(s, it -> "novel").pivot()).step("atlas", s -> lend(s, it -> "atlas")),
                "after the pivot");
    }
}
