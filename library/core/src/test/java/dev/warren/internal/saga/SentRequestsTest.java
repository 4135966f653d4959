package dev.warren.internal.saga;

import static dev.warren.internal.saga.Rentals.*;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.saga.Rentals.*;
import dev.warren.saga.Each;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A request does not change once it is sent, and its compensation undoes what was requested. */
class SentRequestsTest {

    private static void retry(SagaRun<?> run) {
        run.restart().expire();
        run.restart().expire();
    }

    @Test
    void an_update_in_a_loop_changes_the_next_iteration_but_neither_a_retry_nor_a_compensation() {
        var saga = extensible()
                .repeat(
                        "weeks",
                        it -> true,
                        it -> it.step("car", s -> hold(s).retries(AGAIN)).sleep("week", ofDays(7)));
        var run = started(saga);
        run.receive(new Extended("R", 5));
        retry(run);
        assertThat(run.events).containsExactly(new Hold("R", 3));

        run.restart().receive(HELD);
        run.restart().expire();
        assertThat(run.events).containsExactly(new Hold("R", 5));

        run.receive(new Extended("R", 9));
        run.restart().receive(new Held("R", "T-2"));
        run.restart().cancel();
        assertThat(run.events).containsExactly(new Free("R", "5 T-2"));
        assertThat(run.state.data().days()).isEqualTo(9);
    }

    @Test
    void the_reply_of_a_parallel_step_changes_neither_a_retry_nor_a_compensation() {
        var run = started(rental().parallel(
                        p -> p.step("car", s -> hold(s).retries(AGAIN)).step("quote", Rentals::quote)));
        run.receive(new Quoted("R", 8));
        retry(run);
        assertThat(run.events).containsExactly(new Hold("R", 3));

        run.restart().cancel();
        assertThat(run.events).containsExactly(new Free("R", "3 null"));
        run.restart().receive(HELD);
        assertThat(run.events).containsExactly(new Free("R", "3 T-1"));
    }

    @Test
    void a_compensation_gets_the_later_replies_that_leave_its_request_as_it_is() {
        var run = started(rental().step(
                        "car",
                        s -> s.publish(Hold.class, it -> new Hold("R", it.days()))
                                .compensate(Free.class, it -> new Free("R", it.days() + " " + it.ticket())))
                .step("quote", Rentals::quote)
                .step(
                        "ticket",
                        s -> s.completesOn(Held.class, (it, held) -> it.with(held.ticket()))
                                .noTimeout())
                .sleep("use", ofDays(1)));
        run.receive(new Quoted("R", 8));
        run.restart().receive(HELD);
        run.restart().cancel();

        assertThat(run.events).containsExactly(new Free("R", "3 T-1"));
    }

    @Test
    void a_step_that_continues_after_its_timeout_undoes_what_it_requested() {
        var run = started(rental().step("car", s -> hold(s).continuesOnTimeout(it -> it.lasting(0))));
        run.expire();
        assertThat(run.events).containsExactly(new Free("R", "3 null"));

        run.restart().receive(HELD);
        assertThat(run.events).containsExactly(new Free("R", "3 null"));
    }

    @Test
    void every_attempt_of_a_compensation_is_the_same_although_a_late_reply_changes_the_data() {
        var run = started(rental().step(
                        "car",
                        s -> ask(s, it -> "car")
                                .completesOn(Held.class)
                                .compensate(Free.class, it -> new Free("R", it.days()))
                                .compensatedOn(Freed.class))
                .step("quote", Rentals::quote));
        run.receive(HELD);
        run.cancel();
        run.receive(new Quoted("R", 8));
        retry(run);

        assertThat(run.events).containsExactly(new Free("R", 3));
    }

    @Test
    void a_call_with_the_whole_data_is_repeated_and_undone_with_the_data_of_its_first_attempt() {
        Effect<Rental> book = Effect.named("book");
        var run = started(extensible()
                .step("car", s -> s.call(book, it -> it).timeout(ofMinutes(1)).compensate(book, it -> it))
                .sleep("use", ofDays(1)));
        run.receive(new Extended("R", 5));
        run.callThrows();
        run.restart().expire();
        run.callReturns();
        run.restart().cancel();

        assertThat(run.calls).extracting(SagaCall::request).containsExactly(RENTAL, RENTAL, RENTAL);
    }

    @Test
    void the_compensation_of_a_call_with_the_whole_data_gets_added_values_but_no_changed_ones() {
        Effect<Rental> book = Effect.named("book");
        var run = started(rental().step(
                        "car", s -> s.call(book, it -> it).timeout(ofMinutes(1)).compensate(book, it -> it))
                .step("quote", Rentals::quote)
                .step(
                        "ticket",
                        s -> s.completesOn(Held.class, (it, held) -> it.with(held.ticket()))
                                .noTimeout())
                .sleep("use", ofDays(1)));
        run.callReturns();
        run.receive(new Quoted("R", 8));
        run.receive(HELD);
        run.restart().cancel();

        assertThat(run.calls).extracting(SagaCall::request).containsExactly(RENTAL, RENTAL.with("T-1"));
    }

    @Test
    void the_items_of_a_list_share_their_snapshots_and_a_completed_instance_keeps_none() {
        // An array has no equals, so the updates that change this request are not rejected.
        Function<Each<Rental, String>, Object> request =
                it -> new Object[] {it.item(), it.data().ticket(), it.data().days()};
        var saga = extensible()
                .forEach(
                        "extra",
                        Rental::extras,
                        it -> it,
                        s -> ask(s, request)
                                .completesOn(
                                        Held.class,
                                        (it, held) -> it.with(it.data().with(held.ticket())))
                                .compensate(
                                        Free.class,
                                        it -> new Free("R", it.data().days())));
        var extras = IntStream.range(0, 30).mapToObj(it -> "e" + it).toList();
        var run = new SagaRun<>(saga);
        run.start(new Rental("R", 3, null, extras));
        for (int i = 0; i < extras.size(); i++) {
            run.receive(new Extended("R", 10 + i));
            assertThat(run.stored().progress().split("extras")).hasSizeBetween(2, 3);
            run.restart().answer("extra[e" + i + "]", new Held("R", "T-" + i));
        }

        assertThat(run.state.status()).isEqualTo(SagaStatus.COMPLETED);
        assertThat(run.stored().progress()).doesNotContain("snapshots");
    }

    @Test
    void replies_that_only_add_to_the_data_need_no_snapshot() {
        var run = started(rental().parallel(p -> p.step("car", Rentals::hold).step("van", Rentals::hold)));
        run.answer("car", HELD);

        assertThat(run.stored().progress()).doesNotContain("snapshots");
    }

    @Test
    void a_snapshot_is_migrated_with_the_data() {
        var saga = extensible().repeat("weeks", it -> true, it -> it.step("car", Rentals::hold));
        var run = started(saga);
        run.receive(new Extended("R", 5));
        run.release(saga.migrateData(2, json -> json.put("ticket", "migrated")))
                .restart()
                .cancel();

        assertThat(run.events).containsExactly(new Free("R", "3 migrated"));
    }

    @Test
    void after_a_refusal_the_retry_of_an_operator_is_a_new_request_that_then_stays_the_same() {
        var run = started(extensible()
                .step("pay", s -> ask(s, it -> "pay").completesOn(Held.class).pivot())
                .step("car", Rentals::ask));
        run.receive(HELD);
        run.receive(new Refused("R"));
        assertThat(run.restart().receive(new Extended("R", 2))).isEmpty();
        run.restart().input(new SagaInput.Retry("R", "car"));
        assertThat(run.events).containsExactly(new Hold("R", 2));

        assertThat(run.restart().receive(new Extended("R", 1))).contains("what step car has requested");
    }

    @Test
    void a_second_refusal_lets_an_update_change_the_request_again() {
        var run = started(extensible()
                .step("pay", s -> ask(s, it -> "pay").completesOn(Held.class).pivot())
                .step("car", Rentals::ask));
        run.receive(HELD);
        run.receive(new Refused("R"));
        run.retry("car");
        run.receive(new Refused("R"));

        assertThat(run.restart().receive(new Extended("R", 2))).isEmpty();
        run.restart().retry("car");

        assertThat(run.events).containsExactly(new Hold("R", 2));
    }
}
