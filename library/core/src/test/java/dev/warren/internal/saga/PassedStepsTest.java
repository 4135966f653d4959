package dev.warren.internal.saga;

import static dev.warren.internal.saga.Rentals.HELD;
import static dev.warren.internal.saga.Rentals.rental;
import static dev.warren.internal.saga.Rentals.started;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.saga.Rentals.Held;
import dev.warren.internal.saga.Rentals.Hold;
import dev.warren.internal.saga.Rentals.Quoted;
import dev.warren.internal.saga.Rentals.Rental;
import dev.warren.saga.Each;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A release inserts a step before the one in which an instance waits. */
class PassedStepsTest {

    private static final Quoted QUOTE = new Quoted("R", 30);

    private final SagaRun<Rental> run = started(thenQuote(rental()));

    private static SagaDefinition<Rental> thenQuote(SagaDefinition<Rental> saga) {
        return saga.step("quote", Rentals::quote);
    }

    /** A step, a sleep, a loop and a list, each with the name {@code check}. */
    private static List<SagaDefinition<Rental>> inserted(Predicate<Rental> condition) {
        return List.of(
                thenQuote(rental().step("check", s -> Rentals.hold(s).when(condition))),
                thenQuote(rental().sleep("check", ofDays(1)).when(condition)),
                thenQuote(rental().repeat("check", it -> true, it -> it.sleep("pause", ofDays(1)))
                        .when(condition)),
                thenQuote(rental().forEach(
                                "check",
                                Rental::extras,
                                it -> it,
                                s -> Rentals.ask(s, Each::item)
                                        .completesOn(Held.class)
                                        .when(it -> condition.test(it.data())))));
    }

    @Test
    void it_is_refused_if_the_instance_would_run_it() {
        for (var release : inserted(it -> true)) {
            assertThatThrownBy(() -> run.release(release))
                    .hasMessageContainingAll(".skipIfPassed(\"check\")", ".runIfPassed(\"check\")");
        }
    }

    @Test
    void a_false_condition_skips_it_although_the_next_reply_makes_it_true() {
        for (var release : inserted(it -> it.days() == QUOTE.days())) {
            var each = started(thenQuote(rental())).release(release);
            each.receive(QUOTE);

            assertThat(each.state.status()).isEqualTo(SagaStatus.COMPLETED);
        }
    }

    @Test
    void only_an_instance_that_is_past_it_follows_skip_if_passed() {
        var release = inserted(it -> true).getFirst().skipIfPassed("check");
        run.release(release).receive(QUOTE);

        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(started(release).restart().state.waitingIn()).containsExactly("check");
    }

    @Test
    void run_if_passed_runs_it_after_the_current_step() {
        run.release(inserted(it -> true).getFirst().runIfPassed("check")).receive(QUOTE);

        assertThat(run.events).containsExactly(new Hold("R", 30));
    }

    @Test
    void run_if_passed_covers_the_steps_of_a_loop() {
        var loop = rental().repeat(
                        "check", it -> true, it -> it.sleep("first", ofDays(1)).sleep("second", ofDays(1)));
        run.release(thenQuote(loop).runIfPassed("check")).receive(QUOTE);

        assertThat(run.restart().state.waitingIn()).singleElement().asString().startsWith("first");
    }

    @Test
    void an_alternative_to_a_completed_step_needs_no_statement() {
        var car = rental().step("car", Rentals::hold);
        var held = started(thenQuote(car));
        held.receive(HELD);

        held.release(thenQuote(car.orElse("van", Rentals::hold))).receive(QUOTE);

        assertThat(held.state.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void an_instance_that_has_failed_needs_no_statement() {
        var failed = started(rental().step("car", s -> Rentals.hold(s).compensatedOn(Rentals.Freed.class)));
        failed.cancel();

        failed.release(rental().sleep("check", ofDays(1))
                .step("car", s -> Rentals.hold(s).compensatedOn(Rentals.Freed.class)));

        assertThat(failed.state.status()).isEqualTo(SagaStatus.COMPENSATING);
    }
}
