package dev.warren.internal.saga;

import static dev.warren.internal.saga.Rentals.AGAIN;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.saga.Effect;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A compensation sees every update that leaves its step's request unchanged, and undoes what was requested. */
class CompensationDataTest {

    record Stay(
            String id, int nights, int deposit, @Nullable String coupon) {

        Stay lasting(int next) {
            return new Stay(id, next, deposit, coupon);
        }

        Stay plus(int amount) {
            return new Stay(id, nights, deposit + amount, coupon);
        }
    }

    record Book(String stay, Object what) {}

    record Booked(String stay) {}

    record Unbook(String stay, int nights, int deposit) {}

    record Unbooked(String stay) {}

    record Deposited(String stay, int amount) {}

    record Extended(String stay, int nights) {}

    record CouponEntered(String stay, String coupon) {}

    /** Has no {@code equals}, and refers to itself. */
    static final class Form {
        final List<Object> fields = new ArrayList<>();

        Form(Stay stay) {
            fields.add(Map.of("nights", new int[] {stay.nights()}));
            fields.add(Optional.ofNullable(stay.coupon()).map(String::toCharArray));
            fields.add(this);
        }
    }

    private static final Stay STAY = new Stay("S", 2, 0, null);
    private static final Booked BOOKED = new Booked("S");
    private static final Effect<Object> BOOK = Effect.named("book");
    private static final Effect<Object> UNBOOK = Effect.named("unbook");

    /** An extension is limited to the step "arrival", so it may contradict the steps before that. */
    private static SagaDefinition<Stay> stay() {
        return SagaDefinition.of("stay", Stay.class, Stay::id)
                .updatesOn(Deposited.class, (it, paid) -> it.plus(paid.amount()))
                .updatesOn(Extended.class, (it, longer) -> it.lasting(longer.nights()), "arrival")
                .updatesOn(CouponEntered.class, (it, code) -> new Stay("S", it.nights(), it.deposit(), code.coupon()));
    }

    private static Unbook unbook(Stay stay) {
        return new Unbook("S", stay.nights(), stay.deposit());
    }

    private static StepBuilder<Stay> book(StepBuilder<Stay> step, Function<Stay, Object> what) {
        return step.publish(Book.class, it -> new Book("S", what.apply(it)))
                .compensate(Unbook.class, CompensationDataTest::unbook);
    }

    private static StepBuilder<Stay> book(StepBuilder<Stay> step) {
        return book(step, Stay::nights);
    }

    private static StepBuilder<Stay> bookAndWait(StepBuilder<Stay> step) {
        return book(step).completesOn(Booked.class).timeout(ofMinutes(1));
    }

    private static SagaRun<Stay> started(SagaDefinition<Stay> steps) {
        var run = new SagaRun<>(steps.sleep("arrival", ofDays(30)));
        run.start(STAY);
        return run;
    }

    private static void deposit(SagaRun<Stay> run, int amount) {
        assertThat(run.restart().receive(new Deposited("S", amount))).isEmpty();
    }

    private static void extend(SagaRun<Stay> run, int nights) {
        assertThat(run.restart().receive(new Extended("S", nights))).isEmpty();
    }

    private static List<Object> cancel(SagaRun<Stay> run) {
        run.restart().cancel();
        return run.events;
    }

    @Test
    void the_compensation_of_a_command_sees_updates_before_and_after_the_reply_without_a_snapshot() {
        var run = started(stay().step("room", CompensationDataTest::bookAndWait));
        deposit(run, 20);
        run.receive(BOOKED);
        deposit(run, 5);

        assertThat(run.stored().progress()).doesNotContain("snapshots");
        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 25));
    }

    @Test
    void the_compensation_of_a_call_sees_updates() {
        var run = started(stay().step(
                        "room",
                        s -> s.call(BOOK, Stay::nights)
                                .timeout(ofMinutes(1))
                                .compensate(UNBOOK, CompensationDataTest::unbook)));
        deposit(run, 20);
        run.callReturns();
        deposit(run, 5);
        cancel(run);

        assertThat(run.calls).extracting(SagaCall::request).containsExactly(2, new Unbook("S", 2, 25));
    }

    @Test
    void a_step_without_a_request_sees_every_update() {
        var run = started(stay().step("own", s -> s.compensate(Unbook.class, CompensationDataTest::unbook)));
        deposit(run, 20);
        extend(run, 4);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 4, 20));
    }

    @Test
    void an_update_that_changes_the_request_hides_neither_earlier_nor_later_ones() {
        var run = started(stay().step("room", CompensationDataTest::book));
        deposit(run, 20);
        extend(run, 4);
        deposit(run, 5);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 25));
        assertThat(run.state.data()).isEqualTo(new Stay("S", 4, 25, null));
    }

    @Test
    void each_parallel_step_is_judged_by_its_own_request() {
        var run = started(stay().parallel(p ->
                p.step("room", CompensationDataTest::book).step("garage", s -> book(s, it -> "car"))));
        extend(run, 4);
        deposit(run, 20);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 4, 20), new Unbook("S", 2, 20));
    }

    @Test
    void the_items_of_a_list_see_an_update_unless_it_changes_the_request_of_one() {
        var run = started(stay().forEach(
                        "room",
                        it -> List.of("single", "double"),
                        it -> it,
                        s -> s.publish(
                                        Book.class,
                                        it -> new Book(
                                                "S",
                                                it.item().equals("single")
                                                        ? it.data().nights()
                                                        : 1))
                                .compensate(Unbook.class, it -> unbook(it.data()))));
        deposit(run, 20);
        extend(run, 4);
        deposit(run, 5);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 25), new Unbook("S", 2, 25));
    }

    @Test
    void a_step_in_a_loop_sees_updates_and_is_retried_with_its_first_request() {
        var run = new SagaRun<>(stay().repeat(
                        "arrival",
                        it -> true,
                        it -> it.step("room", s -> bookAndWait(s).retries(AGAIN))));
        run.start(STAY);
        extend(run, 4);
        deposit(run, 20);
        run.expire();
        run.expire();
        assertThat(run.events).containsExactly(new Book("S", 2));

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 20));
    }

    @Test
    void an_update_that_was_kept_for_a_later_step_is_seen_once_it_is_applied() {
        var run = started(SagaDefinition.of("stay", Stay.class, Stay::id)
                .updatesOn(Deposited.class, (it, paid) -> it.plus(paid.amount()), "arrival")
                .step("room", CompensationDataTest::bookAndWait));
        deposit(run, 20);
        run.restart().receive(BOOKED);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 20));
    }

    @Test
    void an_update_during_a_compensation_changes_no_retry_but_reaches_the_compensation_of_a_late_success() {
        var run = started(stay().step(
                        "room",
                        s -> bookAndWait(s).compensatedOn(Unbooked.class).continuesOnTimeout(it -> it)));
        deposit(run, 20);
        run.expire();
        assertThat(run.events).containsExactly(new Unbook("S", 2, 20));

        deposit(run, 5);
        run.restart().expire();
        run.restart().expire();
        assertThat(run.events).containsExactly(new Unbook("S", 2, 20));

        run.receive(new Unbooked("S"));
        run.restart().receive(BOOKED);
        assertThat(run.events).containsExactly(new Unbook("S", 2, 25));
    }

    @Test
    void an_update_after_the_failure_is_ignored() {
        var run = started(stay().step("room", s -> bookAndWait(s).compensatedOn(Unbooked.class)));
        deposit(run, 20);
        cancel(run);

        assertThat(run.receive(new Deposited("S", 5))).isEqualTo("ignored");
        run.restart().expire();
        run.restart().expire();
        assertThat(run.events).containsExactly(new Unbook("S", 2, 20));
    }

    @Test
    void a_request_without_equals_is_compared_by_its_fields() {
        var run = started(stay().step(
                        "room",
                        s -> s.call(BOOK, Form::new).timeout(ofMinutes(1)).compensate(UNBOOK, it -> it)));
        run.callReturns();
        deposit(run, 20);
        extend(run, 4);
        run.restart().receive(new CouponEntered("S", "SUMMER"));
        deposit(run, 5);
        cancel(run);

        assertThat(run.calls.getLast().request()).isEqualTo(new Stay("S", 2, 25, null));
    }

    @Test
    void every_update_changes_a_request_that_is_the_whole_data() {
        var run = started(stay().step(
                        "room",
                        s -> s.call(BOOK, it -> it).timeout(ofMinutes(1)).compensate(UNBOOK, it -> it)));
        run.callReturns();
        deposit(run, 20);
        run.restart().receive(new CouponEntered("S", "SUMMER"));
        cancel(run);

        assertThat(run.calls.getLast().request()).isEqualTo(STAY);
    }

    /** Equal by its id, like an entity. */
    record Ticket(String id, int nights) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Ticket it && it.id.equals(id);
        }

        @Override
        public int hashCode() {
            return id.hashCode();
        }
    }

    record Weekend() {}

    record Week() {}

    static Stream<Function<Stay, Object>> requestsThatAnExtensionChanges() {
        return Stream.of(
                it -> new Ticket("T", it.nights()),
                it -> Set.of(new Ticket("T", it.nights())),
                it -> it.nights() < 3 ? new Weekend() : new Week(),
                it -> it.nights() < 3 ? inOrder("bed", "cot") : inOrder("cot", "bed"),
                it -> it.nights() < 3 ? List.of("bed", "cot") : List.of("cot", "bed"),
                it -> BigDecimal.valueOf(it.nights()),
                // A deposit changes only the order of this set.
                it -> new LinkedHashSet<>(it.deposit() == 20 ? List.of(0, it.nights()) : List.of(it.nights(), 0)));
    }

    private static Map<String, Integer> inOrder(String first, String second) {
        var counts = new LinkedHashMap<String, Integer>();
        counts.put(first, 1);
        counts.put(second, 2);
        return counts;
    }

    @ParameterizedTest
    @MethodSource("requestsThatAnExtensionChanges")
    void requests_are_compared_by_what_they_contain(Function<Stay, Object> what) {
        var run = started(stay().step("room", s -> book(s, what)));
        deposit(run, 20);
        extend(run, 4);
        deposit(run, 5);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 25));
    }

    private static SagaRun<Stay> waitingInLoop(Function<Stay, Object> what, BiFunction<Stay, Booked, Stay> reply) {
        var run = new SagaRun<>(stay().repeat(
                        "arrival",
                        it -> true,
                        it -> it.step(
                                        "room",
                                        s -> book(s, what)
                                                .completesOn(Booked.class, reply)
                                                .timeout(ofMinutes(1)))
                                .sleep("week", ofDays(7))));
        run.start(new Stay("S", 2, 0, "SUMMER"));
        return run;
    }

    @Test
    void updates_are_judged_by_the_sent_request_if_the_reply_has_removed_what_it_needs() {
        var run = waitingInLoop(
                it -> it.coupon().length() + it.nights(), (it, booked) -> new Stay("S", it.nights(), 0, null));
        run.receive(BOOKED);
        extend(run, 4);
        deposit(run, 20);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 20));
    }

    @Test
    void updates_are_judged_by_the_sent_request_if_the_reply_has_left_nothing_to_request() {
        var run = waitingInLoop(
                it -> it.coupon() == null ? 0 : it.nights(), (it, booked) -> new Stay("S", it.nights(), 0, null));
        run.receive(BOOKED);
        extend(run, 4);
        deposit(run, 20);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 20));
    }

    @Test
    void small_updates_after_such_a_reply_are_seen_until_together_they_change_the_request() {
        var run = waitingInLoop(
                it -> it.coupon() == null ? -1 : it.deposit() / 10,
                (it, booked) -> new Stay("S", it.nights(), 0, null));
        run.receive(BOOKED);
        deposit(run, 6);
        deposit(run, 6);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 6));
    }

    @Test
    void an_update_is_not_seen_if_it_changes_the_request_only_after_the_reply() {
        var run = waitingInLoop(
                it -> it.coupon() == null ? it.nights() : -1, (it, booked) -> new Stay("S", it.nights(), 0, null));
        run.receive(BOOKED);
        extend(run, 4);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 0));
    }

    @Test
    void a_reply_that_overwrites_an_update_is_seen_although_the_request_has_no_equals() {
        var run = started(stay().step(
                        "room",
                        s -> s.call(BOOK, it -> new int[] {it.nights()})
                                .timeout(ofMinutes(1))
                                .compensate(UNBOOK, it -> it))
                .step(
                        "key",
                        s -> s.completesOn(Unbooked.class, (it, reply) -> new Stay("S", it.nights(), 0, "USED"))
                                .timeout(ofMinutes(1))
                                .noCompensation()));
        run.callReturns();
        run.restart().receive(new CouponEntered("S", "SUMMER"));
        run.restart().receive(new Unbooked("S"));
        cancel(run);

        assertThat(run.calls.getLast().request()).isEqualTo(new Stay("S", 2, 0, "USED"));
    }

    @Test
    void a_later_reply_is_seen_although_the_own_reply_has_removed_what_the_request_needs() {
        var run = new SagaRun<>(stay().step(
                        "room",
                        s -> book(s, it -> it.coupon().length())
                                .completesOn(Booked.class, (it, booked) -> new Stay("S", it.nights(), 0, null))
                                .timeout(ofMinutes(1)))
                .step(
                        "key",
                        s -> s.completesOn(Unbooked.class, (it, reply) -> it.plus(30))
                                .timeout(ofMinutes(1))
                                .noCompensation())
                .sleep("arrival", ofDays(30)));
        run.start(new Stay("S", 2, 0, "SUMMER"));
        run.receive(BOOKED);
        run.restart().receive(new Unbooked("S"));

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 30));
    }

    @Test
    void an_update_that_changed_the_request_stays_hidden_when_the_reply_resets_the_requested_value() {
        var run = waitingInLoop(
                Stay::nights, (it, booked) -> it.plus(10 * it.nights()).lasting(0));
        extend(run, 4);
        run.restart().receive(BOOKED);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 0, 20));
    }

    @Test
    void a_stored_snapshot_that_lacks_earlier_updates_gets_the_later_ones() {
        var saga = stay().step("room", CompensationDataTest::book).sleep("arrival", ofDays(30));
        var run = new SagaRun<>(saga);
        run.start(STAY);
        String progress = """
                {"version":2147483647,"dataVersion":2147483647,"actualVersion":1,"status":"RUNNING","sequence":1,\
                "steps":{"arrival":{"status":"RUNNING","due":1896048000000},\
                "room":{"status":"COMPLETED","attempts":1,"succeeded":true,"compensationData":0}},\
                "snapshots":["{\\"id\\":\\"S\\",\\"nights\\":2,\\"deposit\\":0}"]}""";
        run.release(saga, new Program.Columns("{\"id\":\"S\",\"nights\":2,\"deposit\":20}", progress));
        deposit(run, 5);

        assertThat(cancel(run)).containsExactly(new Unbook("S", 2, 5));
    }
}
