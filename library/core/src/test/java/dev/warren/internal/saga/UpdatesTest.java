package dev.warren.internal.saga;

import static dev.warren.internal.saga.Rentals.*;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.internal.saga.Rentals.*;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaStatus;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class UpdatesTest {

    private static final Extended LONGER = new Extended("R", 5);

    private static SagaDefinition<Rental> limited(String step) {
        return rental().updatesOn(Extended.class, Rentals::extend, step);
    }

    private static SagaDefinition<Rental> withExtras(SagaDefinition<Rental> saga) {
        return saga.forEach(
                        "extra", Rental::extras, it -> it, s -> s.publish(Hold.class, it -> new Hold("R", it.item())))
                .sleep("use", ofDays(1));
    }

    private static Rental choose(Rental rental, ExtrasChosen event) {
        return new Rental("R", rental.days(), null, event.extras());
    }

    @Test
    void an_update_that_would_change_a_request_is_rejected_during_and_after_its_step() {
        var run = started(extensible().step("car", Rentals::ask).sleep("use", ofDays(1)));

        assertThat(run.receive(LONGER))
                .startsWith("Saga rental cannot apply Extended, because it would change what step car has requested");
        run.receive(HELD);
        assertThat(run.receive(LONGER)).contains("what step car has requested");
        assertThat(run.state.data().days()).isEqualTo(3);
    }

    @Test
    void a_notification_a_refused_alternative_and_a_later_step_do_not_hold_an_update_back() {
        var run = started(extensible()
                .step("mail", s -> s.publish(Finished.class, it -> new Finished("R", it.days())))
                .step("car", Rentals::hold)
                .orElse("bike", s -> ask(s, it -> "bike").completesOn(Held.class))
                .step("insurance", Rentals::hold));
        run.receive(new Refused("R"));
        run.receive(LONGER);
        run.receive(HELD);

        assertThat(run.events).containsExactly(new Hold("R", 5));
    }

    @Test
    void an_update_may_not_flip_the_condition_of_a_step_or_reopen_a_loop() {
        var skipped = started(extensible()
                .step("deposit", s -> hold(s).when(it -> it.days() > 4))
                .sleep("use", ofDays(1)));
        var ended = started(extensible()
                .repeat("weeks", it -> it.days() > 4, it -> it.sleep("week", ofDays(7)))
                .sleep("use", ofDays(1)));

        assertThat(skipped.receive(new Extended("R", 4))).isEmpty();
        assertThat(skipped.receive(LONGER)).contains("the condition of step deposit, which was skipped");
        var unsent = started(extensible()
                .step(
                        "mail",
                        s -> s.publish(Finished.class, it -> new Finished("R", 0))
                                .when(it -> it.days() > 4))
                .sleep("use", ofDays(1)));
        assertThat(unsent.receive(LONGER)).contains("the condition of step mail, which was skipped");
        assertThat(ended.receive(LONGER)).contains("the loop weeks has ended");
    }

    @Test
    void a_list_that_has_begun_neither_gains_nor_loses_an_item_even_if_the_update_is_limited() {
        var run = started(withExtras(rental().updatesOn(ExtrasChosen.class, UpdatesTest::choose, "use")));
        var empty = new SagaRun<>(withExtras(rental().updatesOn(ExtrasChosen.class, UpdatesTest::choose)));
        empty.start(new Rental("R", 3, null, List.of()));

        assertThat(run.receive(new ExtrasChosen("R", List.of("map", "seat")))).isEmpty();
        assertThat(run.receive(new ExtrasChosen("R", List.of("map", "seat", "rack"))))
                .contains("a new item");
        assertThat(run.receive(new ExtrasChosen("R", List.of("map", "rack")))).contains("no longer has the item seat");
        assertThat(empty.receive(new ExtrasChosen("R", List.of("map")))).contains("a new item");
    }

    @Test
    void a_limited_update_waits_for_its_step_applies_in_it_and_is_ignored_after_it() {
        var run = new SagaRun<>(limited("choose")
                .step("check", s -> ask(s, it -> "check " + it.days()).completesOn(Held.class))
                .sleep("choose", it -> ofDays(it.days()))
                .step("car", Rentals::hold));
        run.receive(new Extended("R", 4));
        run.restart().start(RENTAL);
        assertThat(run.events).containsExactly(new Hold("R", "check 3"));
        run.restart().receive(LONGER);
        assertThat(run.stored().progress()).contains("(update ");

        run.restart().receive(HELD);
        assertThat(run.state.step("choose").due()).isEqualTo(run.now.plus(ofDays(5)));
        run.receive(new Extended("R", 6));
        run.expire();
        assertThat(run.events).containsExactly(new Hold("R", 6));
        assertThat(run.receive(new Extended("R", 7))).isEqualTo("ignored");
    }

    @Test
    void an_update_for_a_step_of_a_loop_is_kept_for_the_next_iteration_and_the_name_of_a_loop_covers_its_steps() {
        UnaryOperator<SagaDefinition<Rental>> weeks = saga -> saga.repeat(
                "weeks", it -> true, it -> it.sleep("week", ofDays(7)).step("car", Rentals::hold));
        var ofStep = started(weeks.apply(limited("week")));
        var ofLoop = started(weeks.apply(limited("weeks")));
        for (var run : List.of(ofStep, ofLoop)) {
            run.expire();
            run.receive(LONGER);
        }

        assertThat(ofLoop.state.data().days()).isEqualTo(5);
        assertThat(ofStep.state.data().days()).isEqualTo(3);
        ofStep.restart().receive(HELD);
        assertThat(ofStep.state.data().days()).isEqualTo(5);
    }

    @Test
    void an_update_for_an_alternative_that_is_not_needed_is_not_applied() {
        var run = started(limited("bike")
                .step("car", s -> ask(s, it -> "car").completesOn(Held.class))
                .orElse("bike", s -> ask(s, it -> "bike").completesOn(Held.class))
                .step("insurance", Rentals::hold));
        run.receive(LONGER);
        run.receive(HELD);

        assertThat(run.events).containsExactly(new Hold("R", 3));
    }

    @Test
    void a_kept_update_whose_limit_a_release_removes_does_not_overwrite_a_later_one() {
        UnaryOperator<SagaDefinition<Rental>> steps =
                saga -> saga.sleep("choose", ofDays(1)).step("car", Rentals::hold);
        var run = started(steps.apply(limited("car")));
        run.receive(LONGER);
        run.release(steps.apply(extensible()));
        run.receive(new Extended("R", 9));
        run.expire();

        assertThat(run.events).containsExactly(new Hold("R", 9));
    }

    @Test
    void an_update_that_conflicts_is_rejected_on_arrival_or_else_parks_its_step_and_is_forgotten_with_a_skip() {
        var run = started(withExtras(rental().updatesOn(ExtrasChosen.class, UpdatesTest::choose, "return")
                        .sleep("choose", ofDays(1)))
                .sleep("return", ofDays(1)));
        assertThat(run.receive(new ExtrasChosen("R", List.of()))).isEmpty();
        run.expire();
        assertThat(run.receive(new ExtrasChosen("R", List.of("map")))).contains("Discard the event");
        run.expire();
        assertThat(run.state.step("return").problem()).contains("cannot apply ExtrasChosen");

        run.restart().skip("return");
        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(run.state.steps().keySet()).noneMatch(it -> it.contains("update"));
    }

    @Test
    void a_skip_drops_only_the_update_that_has_parked_the_step() {
        var run = started(withExtras(rental().updatesOn(ExtrasChosen.class, UpdatesTest::choose, "return")
                        .updatesOn(Extended.class, Rentals::extend, "return", "bill")
                        .sleep("choose", ofDays(1)))
                .sleep("return", ofDays(1))
                .step("bill", Rentals::hold));
        run.receive(new ExtrasChosen("R", List.of()));
        run.receive(LONGER);
        run.expire();
        run.expire();

        run.skip("return");

        assertThat(run.events).containsExactly(new Hold("R", 5));
    }

    @Test
    void the_retry_of_a_refused_step_skips_it_if_an_update_has_changed_its_condition() {
        var run = started(extensible()
                .step("car", s -> ask(s, it -> "car").completesOn(Held.class).pivot())
                .step("seat", s -> ask(s, it -> "seat").completesOn(Held.class).when(it -> it.days() < 4)));
        run.receive(HELD);
        run.receive(new Refused("R"));
        run.receive(LONGER);

        run.retry("seat");

        assertThat(run.events).isEmpty();
        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void one_event_starts_an_instance_and_updates_it_from_the_first_one_on() {
        var run = new SagaRun<>(rental().startsOn(Extended.class, it -> RENTAL.lasting(0))
                .updatesOn(Extended.class, (it, more) -> it.lasting(it.days() + more.days()), "collect")
                .sleep("collect", ofDays(1))
                .onSuccess(Finished.class, it -> new Finished("R", it.days())));
        run.receive(new Extended("R", 2));
        run.receive(LONGER);
        run.expire();

        assertThat(run.events).containsExactly(new Finished("R", 7));
        assertThat(run.receive(LONGER)).isEqualTo("ignored");
    }

    @Test
    void a_limit_to_an_unknown_step_is_refused() {
        assertThatThrownBy(() -> limited("cra").step("car", Rentals::hold).model())
                .hasMessage("Saga rental limits the update Extended to step cra, but its steps are [car]");
    }
}
