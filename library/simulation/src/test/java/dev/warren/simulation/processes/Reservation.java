package dev.warren.simulation.processes;

import static java.time.Duration.ofMinutes;

import dev.warren.Event;
import dev.warren.saga.SagaDefinition;
import java.util.List;

/** Stock is reserved for each line of an order, or for none. */
public final class Reservation {

    public record Line(String sku, int count) {}

    public record Order(String id, List<Line> lines) {}

    @Event("stock.reserve.v1")
    public record Reserve(String order, String sku, int count) {}

    @Event("stock.release.v1")
    public record Release(String order, String sku) {}

    @Event("stock.reserved.v1")
    public record Reserved(String order, String sku) {}

    @Event("stock.sold-out.v1")
    public record SoldOut(String order, String sku) {}

    // spotless:off
    // manual:begin
    public static final SagaDefinition<Order> RESERVE = SagaDefinition.of("reserve", Order.class, Order::id)
            .forEach("line", Order::lines, Line::sku, s -> s
                    .publish(Reserve.class, it -> new Reserve(it.data().id(), it.item().sku(), it.item().count()))
                    .completesOn(Reserved.class).failsOn(SoldOut.class).timeout(ofMinutes(5))
                    .compensate(Release.class, it -> new Release(it.data().id(), it.item().sku())));
    // manual:end
    // spotless:on

    private Reservation() {}
}
