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

import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.StepBuilder;
import dev.warren.simulation.processes.Approval.Expense;
import dev.warren.simulation.processes.BuyersRemorse;
import dev.warren.simulation.processes.CreateOrder;
import dev.warren.simulation.processes.CreateOrder.AuthorizeCard;
import dev.warren.simulation.processes.CreateOrder.CancelTicket;
import dev.warren.simulation.processes.CreateOrder.Failure;
import dev.warren.simulation.processes.CreateOrder.RejectOrder;
import dev.warren.simulation.processes.CreateOrder.Success;
import dev.warren.simulation.processes.Reservation;
import dev.warren.simulation.processes.Reservation.Line;
import dev.warren.simulation.processes.Reservation.Release;
import dev.warren.simulation.processes.Reservation.Reserved;
import dev.warren.simulation.processes.Reservation.SoldOut;
import dev.warren.simulation.processes.SecondCarrier.Parcel;
import dev.warren.simulation.processes.ShippingPolicy.Shipment;
import dev.warren.simulation.processes.Subscription.Plan;
import dev.warren.simulation.processes.Subscription.PriceChanged;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Verifies seven well-known processes. */
class ProcessesTest {

    static final CreateOrder.Order MEAL = new CreateOrder.Order("7", 100);
    static final BuyersRemorse.Order PURCHASE = new BuyersRemorse.Order("7", ofMinutes(20));
    static final Shipment SHIPMENT = new Shipment("7");
    static final Parcel PARCEL = new Parcel("7", null);
    static final Reservation.Order BASKET =
            new Reservation.Order("7", List.of(new Line("pen", 1), new Line("ink", 2), new Line("pad", 1)));
    private static final Expense EXPENSE = new Expense("7", false);
    static final Plan PLAN = new Plan("7", 900, 2, Story.START_TIME.plus(ofDays(14)), ofDays(30));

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

    static SagaDefinition<CreateOrder.Order> meal() {
        return SagaDefinition.of("meal", CreateOrder.Order.class, CreateOrder.Order::id);
    }

    static StepBuilder<CreateOrder.Order> card(StepBuilder<CreateOrder.Order> step) {
        return step.publish(AuthorizeCard.class, o -> new AuthorizeCard(o.id(), 1))
                .completesOn(Success.class)
                .failsOn(Failure.class)
                .timeout(ofMinutes(1));
    }

    record Done(String ticket, String order) {}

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
                "follows the pivot", () -> CREATE_ORDER.step("more", undone).model(),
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
