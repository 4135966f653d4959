package com.example.shop;

import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.util.List;

/** The saga of an order, with its data and its messages. */
public final class Checkout {

    public record Order(String id, List<String> items, String card, String country) {}

    @Event("shop.reserve.v1")
    public record Reserve(String order, String item) {}

    @Event("shop.release.v1")
    public record Release(String order, String item) {}

    @Event("shop.ship.v1")
    public record Ship(String order, String country) {}

    @Event("shop.done.v1")
    public record Done(String order) {}

    @Event("shop.refused.v1")
    public record Refused(String order, String reason) {}

    public static final Effect<Order> CHARGE = Effect.named("charge");

    public static final SagaDefinition<Order> CHECKOUT = SagaDefinition.of("checkout", Order.class, Order::id)
            .forEach("reserve", Order::items, item -> item, step -> step
                    .publish(Reserve.class, each -> new Reserve(each.data().id(), each.item()))
                    .completesOn(Done.class).failsOn(Refused.class, Refused::reason).timeout(ofMinutes(5))
                    .compensate(Release.class, each -> new Release(each.data().id(), each.item())))
            .step("pay", step -> step.call(CHARGE, order -> order).timeout(ofMinutes(1)).pivot())
            .step("ship", step -> step.publish(Ship.class, order -> new Ship(order.id(), order.country()))
                    .completesOn(Done.class).failsOn(Refused.class, Refused::reason).timeout(ofMinutes(5)));

    private Checkout() {}
}
