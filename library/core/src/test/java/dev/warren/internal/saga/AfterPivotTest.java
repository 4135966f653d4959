package dev.warren.internal.saga;

import static dev.warren.internal.saga.Rentals.*;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.saga.Rentals.*;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

/** From the pivot on, an instance cannot be cancelled, so an operator needs other ways to end it. */
class AfterPivotTest {

    private static final SagaDefinition<Rental> PAID =
            rental().step("car", Rentals::hold).step("pay", s -> ask(s).pivot());

    private static SagaRun<Rental> paid(SagaDefinition<Rental> saga) {
        var run = started(saga);
        run.receive(HELD);
        run.receive(HELD);
        return run;
    }

    private static void timeOutTwice(SagaRun<Rental> run) {
        run.expire();
        assertThat(run.expire()).isEqualTo("Hold");
        assertThat(run.state.status()).isEqualTo(SagaStatus.RUNNING);
        run.expire();
    }

    @Test
    void an_unanswered_step_parks_the_instance_and_is_retried_until_it_is_answered() {
        var run = paid(PAID.step("keys", Rentals::ask).sleep("use", ofDays(1)));
        timeOutTwice(run);
        assertThat(run.restart().expire()).isEqualTo("Hold");
        assertThat(run.state.status()).isEqualTo(SagaStatus.PARKED);

        run.receive(HELD);
        assertThat(run.state.status()).isEqualTo(SagaStatus.RUNNING);
    }

    @Test
    void an_operator_skips_whatever_waits_after_the_pivot() {
        var run = paid(PAID.step("keys", Rentals::ask)
                .step("quote", Rentals::quote)
                .sleep("use", ofDays(3000))
                .repeat("forever", it -> true, it -> it.step("check", Rentals::ask)));
        assertThat(run.skip("quote")).contains("but quote is PENDING");

        List.of("keys", "quote", "use", "check[1]").forEach(run::skip);
        assertThat(run.state.waitingIn()).containsExactly("check[2]");
        run.skip("forever");

        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(run.state.nextDue()).isEmpty();
        assertThat(run.answer("keys", new Refused("R"))).isEqualTo("ignored");
    }

    @Test
    void a_running_step_before_the_pivot_cannot_be_skipped() {
        assertThat(started(PAID).skip("car")).contains("but car is RUNNING");
    }

    @Test
    void an_operator_gives_up_an_unanswered_pivot_and_its_late_success_is_reported() {
        var run = started(PAID);
        run.receive(HELD);
        var giveUp = new SagaInput.MarkCompensated("R", "pay");
        assertThat(run.input(giveUp)).contains("is not compensating step pay");
        timeOutTwice(run);
        assertThat(run.state.status()).isEqualTo(SagaStatus.PARKED);

        assertThat(run.input(giveUp)).isEqualTo("Free");
        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPENSATED);
        run.answer("pay", HELD);
        assertThat(run.state.step("pay").problem()).contains("The pivot has taken effect");
    }
}
