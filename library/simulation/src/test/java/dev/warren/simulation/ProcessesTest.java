package dev.warren.simulation;

import static dev.warren.simulation.processes.Approval.APPROVAL;
import static dev.warren.simulation.processes.BuyersRemorse.REMORSE;
import static dev.warren.simulation.processes.CreateOrder.CREATE_ORDER;
import static dev.warren.simulation.processes.Reservation.RESERVE;
import static dev.warren.simulation.processes.SecondCarrier.SHIP;
import static dev.warren.simulation.processes.ShippingPolicy.POLICY;
import static dev.warren.simulation.processes.Subscription.BILLING;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.saga.Each;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.processes.Approval.Approved;
import dev.warren.simulation.processes.Approval.AskDirector;
import dev.warren.simulation.processes.Approval.AskManager;
import dev.warren.simulation.processes.Approval.Expense;
import dev.warren.simulation.processes.BuyersRemorse;
import dev.warren.simulation.processes.CreateOrder;
import dev.warren.simulation.processes.CreateOrder.AuthorizeCard;
import dev.warren.simulation.processes.CreateOrder.CancelTicket;
import dev.warren.simulation.processes.CreateOrder.CreateTicket;
import dev.warren.simulation.processes.CreateOrder.Failure;
import dev.warren.simulation.processes.CreateOrder.RejectOrder;
import dev.warren.simulation.processes.CreateOrder.Success;
import dev.warren.simulation.processes.Reservation;
import dev.warren.simulation.processes.Reservation.Line;
import dev.warren.simulation.processes.Reservation.Release;
import dev.warren.simulation.processes.Reservation.Reserve;
import dev.warren.simulation.processes.Reservation.Reserved;
import dev.warren.simulation.processes.Reservation.SoldOut;
import dev.warren.simulation.processes.SecondCarrier.Book;
import dev.warren.simulation.processes.SecondCarrier.Booked;
import dev.warren.simulation.processes.SecondCarrier.Parcel;
import dev.warren.simulation.processes.SecondCarrier.Shipped;
import dev.warren.simulation.processes.ShippingPolicy.OrderBilled;
import dev.warren.simulation.processes.ShippingPolicy.OrderPlaced;
import dev.warren.simulation.processes.ShippingPolicy.Shipment;
import dev.warren.simulation.processes.Subscription.Plan;
import dev.warren.simulation.processes.Subscription.PriceChanged;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Verifies seven well-known processes, and plants bugs in each of their constructs. */
class ProcessesTest {

    private static final CreateOrder.Order MEAL = new CreateOrder.Order("7", 100);
    private static final BuyersRemorse.Order PURCHASE = new BuyersRemorse.Order("7", ofMinutes(20));
    private static final Shipment SHIPMENT = new Shipment("7");
    private static final Parcel PARCEL = new Parcel("7", null);
    private static final Reservation.Order BASKET =
            new Reservation.Order("7", List.of(new Line("pen", 1), new Line("ink", 2), new Line("pad", 1)));
    private static final Expense EXPENSE = new Expense("7", false);
    private static final Plan PLAN = new Plan("7", 900, 2, Story.START_TIME.plus(ofDays(14)), ofDays(30));

    @Test
    void all_seven_are_verified_and_state_their_bounds() {
        assertThat(SagaVerifier.of(CREATE_ORDER, MEAL)
                        .cancellation()
                        .atEnd(
                                "a charged card has a ticket",
                                (order, done) -> !done.contains("card") || done.contains("ticket"))
                        .verify()
                        .toString())
                .contains("From the pivot on");
        SagaVerifier.verify(REMORSE, PURCHASE);
        assertThat(SagaVerifier.verify(POLICY, SHIPMENT).toString()).contains("noTimeout() does arrive");
        SagaVerifier.of(SHIP, PARCEL)
                .cancellation()
                .operatorActions(1)
                .atEnd(
                        "one carrier has the parcel",
                        (parcel, booked) -> booked.size() == (parcel.reason() == null ? 1 : 0))
                .verify();
        assertThat(SagaVerifier.verify(RESERVE, BASKET).toString()).contains("Lists: the items of the samples");
        SagaVerifier.verify(APPROVAL, EXPENSE);
        assertThat(SagaVerifier.verify(BILLING, PLAN).toString())
                .contains("Iterations of each loop: at most 3", "Updates: one of each class")
                .doesNotContain("never ran", "never completed");
    }

    @Test
    void an_operator_repairs_a_step_after_the_pivot() {
        SagaVerifier.of(CREATE_ORDER, MEAL).operatorActions(1).faultySteps(1).verify();
    }

    private static void assertFault(SagaVerifier<?> verifier, String... parts) {
        assertThatThrownBy(verifier::verify).isInstanceOf(AssertionError.class).hasMessageContainingAll(parts);
    }

    /** Plants a bug in the engine: it takes some inputs for others, or loses them if the result is null. */
    private static <T> SagaVerifier<T> confusing(
            SagaDefinition<T> saga, T sample, BiFunction<SagaState<T>, SagaInput, SagaInput> bug) {
        return SagaVerifier.of(saga, sample).mutate(correct -> new Decider<>() {
            @Override
            public SagaInput toInput(Object event, long sequence) {
                return correct.toInput(event, sequence);
            }

            @Override
            public String key(SagaInput input) {
                return input.key();
            }

            @Override
            public Decision<SagaState<T>, SagaCall> decide(SagaState<T> state, SagaInput input, Instant now) {
                SagaInput taken = state == null ? input : bug.apply(state, input);
                return taken == null ? Decision.ignore() : correct.decide(state, taken, now);
            }
        });
    }

    private static SagaDefinition<CreateOrder.Order> meal() {
        return SagaDefinition.of("meal", CreateOrder.Order.class, CreateOrder.Order::id);
    }

    private static StepBuilder<CreateOrder.Order> card(StepBuilder<CreateOrder.Order> step) {
        return step.publish(AuthorizeCard.class, o -> new AuthorizeCard(o.id(), 1))
                .completesOn(Success.class)
                .failsOn(Failure.class)
                .timeout(ofMinutes(1));
    }

    @Test
    void bugs_in_a_pivot() {
        var ticket = meal().step("ticket", s -> s.publish(CreateTicket.class, o -> new CreateTicket(o.id())));
        assertFault(SagaVerifier.of(ticket.step("card", s -> card(s).pivot()), MEAL), "step ticket is still in effect");
        assertFault(
                confusing(
                        CREATE_ORDER,
                        MEAL,
                        (state, input) -> input.equals(new SagaInput.TimedOut("7", "card"))
                                ? new SagaInput.Answered("7", "card", new Failure("7"))
                                : input),
                "card times out");
    }

    @Test
    void bugs_in_a_step_that_only_compensates() {
        var throwing =
                meal().step("order", s -> s.compensate(RejectOrder.class, o -> new RejectOrder(o.id().substring(5))));
        assertFault(
                SagaVerifier.of(throwing.step("card", s -> card(s).pivot()), MEAL),
                "Step order is parked",
                "StringIndexOutOfBounds");
        var late = meal().step("consumer", s -> card(s).noCompensation())
                .step("order", s -> s.compensate(RejectOrder.class, o -> new RejectOrder(o.id())));
        assertFault(
                SagaVerifier.of(late, MEAL)
                        .atEnd(
                                "a failed order is rejected",
                                (order, done) -> order.reason() == null
                                        || order.step("order").round() > 0),
                "a failed order is rejected");
    }

    record Done(String ticket, String order) {}

    @Test
    void bugs_in_shared_replies() {
        assertFault(
                confusing(
                        CREATE_ORDER,
                        MEAL,
                        (state, input) -> input instanceof SagaInput.Answered it
                                ? new SagaInput.Received("7", it.event())
                                : input),
                "has a fault");
        Consumer<StepBuilder<CreateOrder.Order>> ask = s -> s.publish(CreateTicket.class, o -> new CreateTicket(o.id()))
                .completesOn(Done.class)
                .timeout(ofMinutes(1))
                .noCompensation();
        assertFault(SagaVerifier.of(meal().step("one", ask).step("two", ask), MEAL), "Done cannot be matched");
    }

    @Test
    void bugs_in_a_sleep() {
        assertFault(
                SagaVerifier.of(BILLING, new Plan("7", 900, 2, null, ofDays(30))),
                "Step trial must sleep until a time");
        var holding = meal().step("ticket", s -> s.publish(CreateTicket.class, o -> new CreateTicket(o.id())))
                .sleep("grace", ofDays(1));
        assertFault(SagaVerifier.of(holding, MEAL).cancellation(), "step ticket is still in effect", "is cancelled");
        assertFault(
                confusing(REMORSE, PURCHASE, (state, input) -> input instanceof SagaInput.TimedOut ? null : input),
                "ignores the timer of step grace");
    }

    @Test
    void bugs_in_events_of_either_order() {
        assertFault(
                confusing(
                        POLICY,
                        SHIPMENT,
                        (state, input) -> input instanceof SagaInput.StartedBy it && state.data() == null
                                ? new SagaInput.Start("7", it.data())
                                : input),
                "waits for a reply that has already arrived");
        var billedFirst = SagaDefinition.of("policy", Parcel.class, Parcel::id)
                .parallel(p -> p.step(
                                "placed",
                                s -> s.completesOn(OrderPlaced.class, (it, placed) -> new Parcel("7", "rail"))
                                        .noTimeout())
                        .step(
                                "billed",
                                s -> s.completesOn(
                                                OrderBilled.class,
                                                (it, billed) -> new Parcel(
                                                        "7", it.carrier().strip()))
                                        .noTimeout()));
        assertFault(SagaVerifier.of(billedFirst, PARCEL), "NullPointerException", "billed takes effect");
    }

    @Test
    void bugs_in_an_alternative() {
        Function<String, Consumer<StepBuilder<Parcel>>> book =
                carrier -> s -> s.publish(Book.class, p -> new Book(p.id(), carrier))
                        .completesOn(Booked.class)
                        .timeout(ofMinutes(1));
        var twice = SagaDefinition.of("ship", Parcel.class, Parcel::id)
                .step("rail", book.apply("rail"))
                .orElse("air", book.apply("air").andThen(StepBuilder::noCompensation));
        assertFault(SagaVerifier.of(twice, PARCEL), "step rail", "in effect. Add compensate");
        assertFault(
                confusing(SHIP, PARCEL, (state, input) -> state.status() == SagaStatus.COMPLETED ? null : input),
                "It has completed without step rail, but that is in effect");
    }

    private static SagaDefinition<Reservation.Order> lines(
            Function<Each<Reservation.Order, Line>, Reserve> command, UnaryOperator<Reservation.Order> update) {
        return SagaDefinition.of("reserve", Reservation.Order.class, Reservation.Order::id)
                .forEach(
                        "line",
                        Reservation.Order::lines,
                        Line::sku,
                        s -> s.publish(Reserve.class, command)
                                .completesOn(Reserved.class, (it, reply) -> it.with(update.apply(it.data())))
                                .failsOn(SoldOut.class)
                                .timeout(ofMinutes(1))
                                .compensate(
                                        Release.class,
                                        it -> new Release("7", it.item().sku())));
    }

    @Test
    void bugs_in_a_list() {
        assertFault(
                SagaVerifier.of(lines(it -> new Reserve("7", "pen", 1), it -> it), BASKET),
                "repeats the Reserve of step line[");
        assertFault(
                SagaVerifier.of(
                        lines(it -> new Reserve("7", it.item().sku(), 1), it -> new Reservation.Order("7", List.of())),
                        BASKET),
                "no longer has the item");
        assertFault(
                SagaVerifier.of(RESERVE, new Reservation.Order("7", List.of(new Line("pen", 1), new Line("pen", 2)))),
                "two items with the key pen");
    }

    private static SagaDefinition<Parcel> asking(Consumer<StepBuilder<Parcel>> more) {
        return SagaDefinition.of("ask", Parcel.class, Parcel::id)
                .step(
                        "ask",
                        more.andThen(s -> s.publish(AskManager.class, p -> new AskManager("7"))
                                .completesOn(Approved.class, (p, it) -> new Parcel("7", "rail"))
                                .timeout(ofDays(5))));
    }

    @Test
    void bugs_in_reminders() {
        assertFault(
                SagaVerifier.of(
                        asking(s -> s.noCompensation().remind(ofDays(5), AskDirector.class, p -> new AskDirector("7"))),
                        PARCEL),
                "times out before it sends AskDirector");
        assertFault(
                SagaVerifier.of(
                        asking(s -> s.noCompensation()
                                .remind(
                                        ofDays(1),
                                        AskDirector.class,
                                        p -> new AskDirector(p.carrier().strip()))),
                        PARCEL),
                "NullPointerException",
                "sends the reminder ask/1");
    }

    @Test
    void bugs_in_a_timeout_that_continues() {
        var needsReply = asking(s -> s.noCompensation().continuesOnTimeout(p -> p))
                .onSuccess(Shipped.class, p -> new Shipped("7", p.carrier().strip()));
        assertFault(SagaVerifier.of(needsReply, PARCEL), "NullPointerException", "ask times out");
        assertFault(
                SagaVerifier.of(asking(s -> s.continuesOnTimeout(p -> p)), PARCEL),
                "completed without step ask, but that is in effect");
    }

    private static SagaDefinition<Reservation.Order> looping(UnaryOperator<Reservation.Order> update) {
        return SagaDefinition.of("loop", Reservation.Order.class, Reservation.Order::id)
                .repeat(
                        "again",
                        it -> it.lines().size() < 12,
                        body -> body.step(
                                "add",
                                s -> s.call(
                                                Effect.<String, String>returning("add", String.class),
                                                it -> "7",
                                                (it, result) -> update.apply(it))
                                        .timeout(ofMinutes(1))
                                        .noCompensation()));
    }

    @Test
    void bugs_in_a_loop() {
        assertFault(SagaVerifier.of(looping(it -> it), BASKET), "Loop again never ends");
        var growing = looping(
                it -> new Reservation.Order("7", Collections.nCopies(it.lines().size() + 1, new Line("pen", 1))));
        assertFault(SagaVerifier.of(growing, BASKET), "The data grows with each iteration of loop again");
        assertThat(SagaVerifier.of(growing, BASKET).accept("again").verify().bounds())
                .contains("The saga never completed within these bounds.");
    }

    @Test
    void bugs_in_an_update() {
        assertFault(
                SagaVerifier.of(BILLING, PLAN)
                        .replies(new PriceChanged("7", -1))
                        .invariant("the price is positive", it -> it.data().cents() > 0),
                "the price is positive",
                "is updated");
        var emptied = RESERVE.updatesOn(PriceChanged.class, (order, change) -> new Reservation.Order("7", List.of()));
        assertFault(SagaVerifier.of(emptied, BASKET), "no longer has the item");
    }

    @Test
    void a_story_finds_an_item_by_its_key_in_the_reply_and_only_the_others_are_released() {
        Story.of(RESERVE)
                .given(RESERVE.start(BASKET))
                .whenConsumed(new Reserved("7", "pen"), 1)
                .whenConsumed(new SoldOut("7", "ink"), 1)
                .expectEvents(new Release("7", "pen"), new Release("7", "pad"));
    }

    @Test
    void a_cancellation_before_the_start_compensates_what_the_caller_has_done() {
        Story.of(CREATE_ORDER)
                .given(new SagaInput.Cancel("7", "too slow"))
                .when(CREATE_ORDER.start(MEAL))
                .expectEvents(new RejectOrder("7"));
    }

    @Test
    void an_update_moves_a_sleep_until_a_time_but_not_one_for_a_duration() {
        var saga = SagaDefinition.of("plan", Plan.class, Plan::customer)
                .sleepUntil("trial", Plan::trialEnds)
                .sleep("period", Plan::period)
                .updatesOn(
                        PriceChanged.class,
                        (p, it) -> new Plan("7", 1, 1, p.trialEnds().plus(ofDays(1)), ofDays(1)));
        Story.of(saga)
                .whenConsumed(new PriceChanged("7", 1), 1)
                .given(saga.start(PLAN))
                .whenConsumed(new PriceChanged("7", 2), 1)
                .expectThat(
                        "both updates count", it -> it.step("trial").due().equals(Story.START_TIME.plus(ofDays(16))))
                .when(new SagaInput.TimedOut("7", "trial"))
                .after(ofHours(1))
                .whenConsumed(new PriceChanged("7", 3), 1)
                .expectThat("the period stays", it -> it.step("period").due().equals(Story.START_TIME.plus(ofDays(1))));
    }

    @Test
    void the_diagram_shows_each_construct() {
        assertThat(CREATE_ORDER.mermaid())
                .contains(
                        "only compensates",
                        "(pivot)",
                        "step4 -.->|\"timeout 1m\"| step4",
                        "step5 -.->|\"Failure\"| parked");
        assertThat(SHIP.mermaid())
                .contains("step1 -->|\"refused or timeout\"| step2", "step1 -->|\"Booked\"| completed");
        assertThat(RESERVE.mermaid()).contains("publish Reserve for each item");
        assertThat(APPROVAL.mermaid()).contains("after 3d: publish AskDirector", "step1 -->|\"timeout 5d\"| completed");
        assertThat(BILLING.mermaid())
                .contains(
                        "step3{\"periods<br/>repeat\"}",
                        "step5 --> step3",
                        "step3 -->|\"done\"| completed",
                        "on PriceChanged");
    }

    @Test
    void combinations_with_an_unclear_outcome_are_refused() {
        Consumer<StepBuilder<CreateOrder.Order>> undone =
                s -> card(s).compensate(CancelTicket.class, o -> new CancelTicket("7"));
        Map<String, Supplier<?>> refused = Map.of(
                "follows the pivot", () -> CREATE_ORDER.step("more", undone).decider(),
                "second pivot", () -> CREATE_ORDER.step("more", s -> card(s).pivot()),
                "Make it a step of its own",
                        () -> meal().step("a", s -> card(s).pivot()).orElse("b", undone),
                "must follow a single step", () -> meal().sleep("a", ofDays(1)).orElse("b", undone),
                "for which item or iteration",
                        () -> meal().repeat(
                                        "a",
                                        it -> true,
                                        it -> it.step(
                                                "b",
                                                s -> s.completesOn(Done.class).noTimeout())),
                "in which no step waits",
                        () -> meal().repeat("a", it -> true, it -> it.step("b", s -> s.publish(Done.class, o -> null))),
                "only steps inside the loop",
                        () -> meal().repeat(
                                        "a",
                                        it -> true,
                                        it -> it.sleep("b", ofDays(1)).cancelsOn(Done.class)),
                "arrives in a later iteration",
                        () -> meal().repeat(
                                        "a",
                                        it -> true,
                                        it -> it.step("b", undone).orElse("c", undone)),
                "has noTimeout()", () -> meal().step("a", s -> card(s).noTimeout()),
                "Success twice", () -> CREATE_ORDER.updatesOn(Success.class, (it, success) -> it));

        refused.forEach(
                (message, definition) -> assertThatThrownBy(definition::get).hasMessageContaining(message));
    }
}
