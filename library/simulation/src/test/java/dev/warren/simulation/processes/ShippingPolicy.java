package dev.warren.simulation.processes;

import dev.warren.Event;
import dev.warren.saga.SagaDefinition;

/** An order is shipped once it is placed and billed, as in NServiceBus's tutorial. */
public final class ShippingPolicy {

    public record Shipment(String order) {}

    @Event("policy.order-placed.v1")
    public record OrderPlaced(String order) {}

    @Event("policy.order-billed.v1")
    public record OrderBilled(String order) {}

    @Event("policy.ship-order.v1")
    public record ShipOrder(String order) {}

    // spotless:off
    // manual:begin
    public static final SagaDefinition<Shipment> POLICY = SagaDefinition.of("policy", Shipment.class, Shipment::order)
            .startsOn(OrderPlaced.class, it -> new Shipment(it.order()))
            .startsOn(OrderBilled.class, it -> new Shipment(it.order()))
            .parallel(p -> p
                    .step("placed", s -> s.completesOn(OrderPlaced.class).noTimeout())
                    .step("billed", s -> s.completesOn(OrderBilled.class).noTimeout()))
            .onSuccess(ShipOrder.class, it -> new ShipOrder(it.order()));
    // manual:end
    // spotless:on

    private ShippingPolicy() {}
}
