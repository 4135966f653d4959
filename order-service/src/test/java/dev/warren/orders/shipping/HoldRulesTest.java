package dev.warren.orders.shipping;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.goods;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.PaymentHolds.Found;
import dev.warren.events.PaymentHolds.Unassigned;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.messaging.Decision.Decided;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Changes;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import dev.warren.orders.saga.Submission;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class HoldRulesTest {

    @Test
    void a_refund_holds_an_order_only_while_it_has_paid_units_to_ship() {
        var lines = List.of(goods("MUG", 1, "EUR 9.90"), goods("GIFT", 1, "EUR 0"));
        Order both = new Order.Confirmed(Fixtures.aPurchaseOf(lines), Fixtures.after(3));
        var mug = new ReturnItems(
                ORDER,
                List.of(new Units(1, null, 1)),
                true,
                null,
                null,
                new ReturnTerms(Provider.STRIPE, true, null),
                Submission.of("a", 3L));
        Order onlyGift = ((Decided<Order, Void>) Changes.decide(both, mug, Fixtures.START)).state();
        var refunded = new Found(List.of(ORDER.value()), List.of());
        var disputed = new Found(List.of(), List.of(ORDER.value()));

        assertThat(HoldRules.hold(both, refunded)).contains(ShippingHold.REFUNDED);
        assertThat(HoldRules.hold(onlyGift, refunded)).isEmpty();
        assertThat(HoldRules.hold(onlyGift, unassigned("EUR 1.00"))).isEmpty();
        assertThat(HoldRules.hold(onlyGift, disputed)).contains(ShippingHold.DISPUTED);
    }

    @Test
    void money_without_units_holds_an_order_once_it_covers_the_open_units() {
        var lines = List.of(goods("BOOK", 1, "EUR 60.00"), goods("MUG", 1, "EUR 40.00"));
        Order both = new Order.Confirmed(Fixtures.aPurchaseOf(lines), Fixtures.after(3));
        var book = new Ship(ORDER, List.of(new Units(1, null, 1)), Tracking.NONE, Submission.of("a", 3L));
        Order onlyMug = ((Decided<Order, Void>) Changes.decide(both, book, Fixtures.START)).state();

        assertThat(HoldRules.hold(both, unassigned("EUR 40.00"))).isEmpty();
        assertThat(HoldRules.hold(onlyMug, unassigned("EUR 39.99"))).isEmpty();
        assertThat(HoldRules.hold(onlyMug, unassigned("EUR 40.00"))).contains(ShippingHold.REFUNDED);
    }

    @Test
    void an_operator_lifts_only_the_hold_that_the_request_names() {
        var sandbox = new Found(List.of(), List.of(), List.of(), List.of(ORDER.value()));
        Order order = Fixtures.aConfirmedOrder();

        assertThat(HoldRules.obstacle(order, sandbox, ShippingHold.REFUNDED)).contains(ShippingHold.OTHER_MODE);
        assertThat(HoldRules.obstacle(order, sandbox, ShippingHold.OTHER_MODE)).isEmpty();
    }

    private static Found unassigned(String amount) {
        return new Found(List.of(), List.of(), List.of(new Unassigned(ORDER.value(), Money.parse(amount))), List.of());
    }
}
