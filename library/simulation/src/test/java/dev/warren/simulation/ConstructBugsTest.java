package dev.warren.simulation;

import static dev.warren.simulation.ProcessesTest.BASKET;
import static dev.warren.simulation.ProcessesTest.MEAL;
import static dev.warren.simulation.ProcessesTest.PARCEL;
import static dev.warren.simulation.ProcessesTest.PLAN;
import static dev.warren.simulation.ProcessesTest.PURCHASE;
import static dev.warren.simulation.ProcessesTest.SHIPMENT;
import static dev.warren.simulation.ProcessesTest.card;
import static dev.warren.simulation.ProcessesTest.meal;
import static dev.warren.simulation.processes.BuyersRemorse.REMORSE;
import static dev.warren.simulation.processes.CreateOrder.CREATE_ORDER;
import static dev.warren.simulation.processes.Reservation.RESERVE;
import static dev.warren.simulation.processes.SecondCarrier.SHIP;
import static dev.warren.simulation.processes.ShippingPolicy.POLICY;
import static dev.warren.simulation.processes.Subscription.BILLING;
import static java.time.Duration.ofDays;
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
import dev.warren.simulation.ProcessesTest.Done;
import dev.warren.simulation.processes.Approval.Approved;
import dev.warren.simulation.processes.Approval.AskDirector;
import dev.warren.simulation.processes.Approval.AskManager;
import dev.warren.simulation.processes.CreateOrder;
import dev.warren.simulation.processes.CreateOrder.CreateTicket;
import dev.warren.simulation.processes.CreateOrder.Failure;
import dev.warren.simulation.processes.CreateOrder.RejectOrder;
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
import dev.warren.simulation.processes.Subscription.Plan;
import dev.warren.simulation.processes.Subscription.PriceChanged;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Plants bugs in each construct of the seven processes, which the verifier must find. */
class ConstructBugsTest {

    static void assertFault(SagaVerifier<?> verifier, String... parts) {
        assertThatThrownBy(verifier::verify).isInstanceOf(AssertionError.class).hasMessageContainingAll(parts);
    }

    /** Plants a bug in the engine: it takes some inputs for others, or loses them if the result is null. */
    static <T> SagaVerifier<T> confusing(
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
                        it -> !it.lines().isEmpty(),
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
}
