package dev.warren.internal.saga;

import static dev.warren.internal.saga.Rentals.*;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.saga.Rentals.*;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An instance that one definition has stored is continued correctly by the next, or is refused. */
class ChangedDefinitionsTest {

    private static final SagaDefinition<Rental> CAR = rental().step("car", Rentals::hold);

    private static SagaDefinition<Rental> loop(SagaDefinition<Rental> saga, String name) {
        return saga.repeat(
                name, it -> true, it -> it.sleep(name + "-pause", ofDays(7)).step("car", Rentals::hold));
    }

    @Test
    void the_last_alternative_cannot_be_removed_while_an_instance_depends_on_it() {
        var run = started(CAR.orElse("van", Rentals::hold).sleep("use", ofDays(1)));
        var without = CAR.sleep("use", ofDays(1)).removedStep("van");
        run.receive(new Refused("R"));

        assertThatThrownBy(() -> run.release(without)).hasMessageContaining("has given up step car");
        run.receive(HELD);
        run.release(without).restart().expire();
        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void a_late_success_is_compensated_although_the_alternative_has_been_removed() {
        var run = started(CAR.orElse("van", Rentals::hold));
        run.expire();
        run.answer("van", HELD);

        assertThat(run.release(CAR.removedStep("van")).answer("car", HELD)).isEqualTo("Free");
    }

    @Test
    void an_alternative_cannot_be_removed_while_the_step_before_it_is_compensated() {
        var car = rental().step("car", s -> hold(s).compensatedOn(Freed.class));
        var run = started(car.orElse("van", Rentals::hold));
        run.expire();

        assertThatThrownBy(() -> run.release(car.removedStep("van"))).hasMessageContaining("has given up step car");
    }

    @Test
    void an_instance_in_a_removed_alternative_tries_the_next_one() {
        var run = started(CAR.orElse("van", Rentals::hold));
        run.receive(new Refused("R"));
        run.release(CAR.orElse("bike", Rentals::hold).removedStep("van")).input(new SagaInput.Resume("R"));

        assertThat(run.state.waitingIn()).containsExactly("bike");
    }

    @Test
    void a_pivot_cannot_be_removed_once_it_is_sent() {
        var run = started(CAR.step("pay", s -> ask(s).pivot()).sleep("use", ofDays(1)));
        run.receive(HELD);
        run.receive(HELD);

        assertThatThrownBy(() -> run.release(CAR.sleep("use", ofDays(1)).removedStep("pay")))
                .hasMessageContaining("has sent its pivot");
    }

    @Test
    void a_loop_that_replaces_another_continues_its_numbering_and_a_rollback_does_not_repeat_the_old_one() {
        var weekly = loop(rental(), "weeks");
        var monthly = loop(rental(), "months").removedStep("weeks").removedStep("weeks-pause");
        var run = started(weekly);
        run.expire();
        assertThatThrownBy(() -> run.release(monthly)).hasMessageContaining("car, which has moved to another loop");
        run.receive(HELD);

        run.release(monthly).input(new SagaInput.Resume("R"));
        assertThat(run.state.waitingIn()).containsExactly("months-pause[3]");
        run.release(weekly.removedStep("months").removedStep("months-pause")).input(new SagaInput.Resume("R"));
        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void a_step_that_has_begun_cannot_become_a_sleep_or_a_loop() {
        var run = started(CAR);

        assertThatThrownBy(() -> run.release(rental().sleep("car", ofDays(1)))).hasMessageContaining("has become");
        assertThatThrownBy(() -> run.release(rental().repeat("car", it -> true, it -> it.sleep("day", ofDays(1)))))
                .hasMessageContaining("has become");
    }

    @Test
    void a_sleep_can_become_a_step_only_until_it_has_ended() {
        var first = rental().sleep("car", ofDays(1)).sleep("use", ofDays(1));
        var next = rental().step("car", Rentals::hold).sleep("use", ofDays(1));
        var sleeping = started(first);
        var past = started(first);
        past.expire();

        sleeping.release(next);
        sleeping.expire();

        assertThat(sleeping.events).containsExactly(new Hold("R", 3));
        assertThatThrownBy(() -> past.release(next)).hasMessageContaining("has become a step");
    }

    /** A reminder after an even number of days publishes another class. */
    private static SagaDefinition<Rental> reminding(int... days) {
        return rental().step("quote", s -> {
            quote(s);
            for (int day : days) {
                if (day % 2 == 0) {
                    s.remind(ofDays(day), Free.class, it -> new Free("R", day));
                } else {
                    s.remind(ofDays(day), Hold.class, it -> new Hold("R", day));
                }
            }
        });
    }

    private static List<String> remaining(SagaRun<Rental> run, Instant start) {
        var sent = new ArrayList<String>();
        while (run.state.nextDue().isPresent()) {
            run.expire();
            run.events.forEach(it -> sent.add("%s on day %s"
                    .formatted(
                            it instanceof Hold hold ? hold.what() : ((Free) it).what(),
                            Duration.between(start, run.now).toDays())));
            run.restart();
        }
        return sent;
    }

    private static List<String> afterChange(int alreadySent, int... days) {
        var run = started(reminding(1, 3, 6));
        Instant start = run.now;
        IntStream.range(0, alreadySent).forEach(it -> run.expire());
        return remaining(run.release(reminding(days)), start);
    }

    @Test
    void reminders_keep_their_times_when_others_are_removed_added_or_reordered() {
        assertThat(afterChange(0, 3, 6)).containsExactly("3 on day 3", "6 on day 6");
        assertThat(afterChange(1, 3, 6)).containsExactly("3 on day 3", "6 on day 6");
        assertThat(afterChange(1, 1, 6)).containsExactly("6 on day 6");
        assertThat(afterChange(1, 6, 2, 3, 1)).containsExactly("3 on day 3", "6 on day 6");
        assertThat(afterChange(2, 1, 3, 8)).containsExactly("8 on day 8");
        assertThat(afterChange(0)).isEmpty();
    }

    @Test
    void reminders_that_were_stored_only_by_position_cannot_be_changed() {
        var run = started(reminding(1, 3, 6));
        Instant start = run.now;
        var stored = run.stored();
        var earlier = new Program.Columns(stored.data(), stored.progress().replaceAll(",\"reminders\":.*", "}"));

        for (var changed : List.of(reminding(3, 6), reminding(3, 6, 7), reminding(3, 1, 6))) {
            assertThatThrownBy(() -> run.release(changed, earlier)).hasMessageContaining("reminders have changed");
        }
        assertThat(remaining(run.release(reminding(1, 3, 6), earlier), start)).hasSize(3);
    }

    @Test
    void when_exempts_an_instance_from_an_added_sleep_and_loop_and_is_tested_only_once() {
        var next = rental().sleep("pause", ofDays(1))
                .when(it -> it.days() > 3)
                .repeat("rounds", it -> true, it -> it.step("check", Rentals::ask))
                .when(it -> it.days() > 3 && it.ticket() == null)
                .step("car", Rentals::hold);
        var old = started(CAR).release(next);
        old.receive(HELD);
        assertThat(old.state.status()).isEqualTo(SagaStatus.COMPLETED);

        var run = new SagaRun<>(next);
        run.start(RENTAL.lasting(4));
        run.expire();
        run.receive(HELD);
        assertThat(run.state.waitingIn()).containsExactly("check[2]");
        assertThat(next.mermaid()).contains("pause (conditional)", "rounds (conditional)");
        assertThatThrownBy(() -> CAR.when(it -> true)).hasMessageContaining("must follow a sleep or a loop");
    }
}
