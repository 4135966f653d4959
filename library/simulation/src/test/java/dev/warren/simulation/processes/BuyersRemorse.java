package dev.warren.simulation.processes;

import dev.warren.Event;
import dev.warren.saga.SagaDefinition;
import java.time.Duration;

/** An order that the buyer can withdraw for a while, as in NServiceBus's tutorial. */
public final class BuyersRemorse {

    public record Order(String id, Duration grace) {}

    @Event("sales.place-order.v1")
    public record PlaceOrder(String order, Duration grace) {}

    @Event("sales.cancel-order.v1")
    public record CancelOrder(String order) {}

    @Event("sales.order-placed.v1")
    public record OrderPlaced(String order) {}

    // spotless:off
    // manual:begin
    public static final SagaDefinition<Order> REMORSE = SagaDefinition.of("remorse", Order.class, Order::id)
            .startsOn(PlaceOrder.class, it -> new Order(it.order(), it.grace()))
            .cancelsOn(CancelOrder.class)
            .sleep("grace", Order::grace)
            .onSuccess(OrderPlaced.class, o -> new OrderPlaced(o.id()));
    // manual:end
    // spotless:on

    private BuyersRemorse() {}
}
