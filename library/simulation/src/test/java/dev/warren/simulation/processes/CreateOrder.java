package dev.warren.simulation.processes;

import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.StepBuilder;
import java.util.function.Function;

/** The create-order saga of Eventuate's FTGO sample. */
public final class CreateOrder {

    public record Order(String id, long cents) {}

    @Event("ftgo.reject-order.v1")
    public record RejectOrder(String order) {}

    @Event("ftgo.verify-consumer.v1")
    public record VerifyConsumer(String order) {}

    @Event("ftgo.create-ticket.v1")
    public record CreateTicket(String order) {}

    @Event("ftgo.cancel-ticket.v1")
    public record CancelTicket(String order) {}

    @Event("ftgo.authorize-card.v1")
    public record AuthorizeCard(String order, long cents) {}

    @Event("ftgo.confirm-ticket.v1")
    public record ConfirmTicket(String order) {}

    @Event("ftgo.approve-order.v1")
    public record ApproveOrder(String order) {}

    @Event("ftgo.success.v1")
    public record Success(String order) {}

    @Event("ftgo.failure.v1")
    public record Failure(String order) {}

    // spotless:off
    // manual:begin
    public static final SagaDefinition<Order> CREATE_ORDER = SagaDefinition.of("create-order", Order.class, Order::id)
            .step("order", s -> s.compensate(RejectOrder.class, o -> new RejectOrder(o.id())))
            .step("consumer", s -> ask(s, VerifyConsumer.class, o -> new VerifyConsumer(o.id())).noCompensation())
            .step("ticket", s -> ask(s, CreateTicket.class, o -> new CreateTicket(o.id()))
                    .compensate(CancelTicket.class, o -> new CancelTicket(o.id())))
            .step("card", s -> ask(s, AuthorizeCard.class, o -> new AuthorizeCard(o.id(), o.cents())).pivot())
            .step("confirm", s -> ask(s, ConfirmTicket.class, o -> new ConfirmTicket(o.id())))
            .step("approve", s -> ask(s, ApproveOrder.class, o -> new ApproveOrder(o.id())));

    static <C> StepBuilder<Order> ask(StepBuilder<Order> step, Class<C> type, Function<Order, C> command) {
        return step.publish(type, command).completesOn(Success.class).failsOn(Failure.class).timeout(ofMinutes(1));
    }
    // manual:end
    // spotless:on

    private CreateOrder() {}
}
