package dev.warren.orders.shipping;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.goods;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.PaymentHolds.Found;
import dev.warren.events.Provider;
import dev.warren.messaging.Decision.Decided;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Amendments;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.Units;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShippingHoldsTest {

    @Test
    void a_refund_holds_an_order_only_while_it_has_paid_units_to_ship() {
        var lines = List.of(goods("MUG", 1, "EUR 9.90"), goods("GIFT", 1, "EUR 0"));
        Order both = new Order.Confirmed(Fixtures.aPurchaseOf(lines), Fixtures.after(3));
        var mug = new ReturnItems(ORDER, List.of(new Units(1, null, 1)), true, null, "a", 3L, Provider.STRIPE, null);
        Order onlyGift = ((Decided<Order, Void>) Amendments.decide(both, mug, Fixtures.START)).state();
        var refunded = new Found(List.of(ORDER.value()), List.of());
        var disputed = new Found(List.of(), List.of(ORDER.value()));

        assertThat(ShippingHolds.holds(List.of(both), refunded)).containsEntry(ORDER, ShippingHold.REFUNDED);
        assertThat(ShippingHolds.holds(List.of(onlyGift), refunded)).isEmpty();
        assertThat(ShippingHolds.holds(List.of(onlyGift), disputed)).containsEntry(ORDER, ShippingHold.DISPUTED);
    }
}
