package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.USER;
import static dev.warren.orders.Fixtures.goods;
import static dev.warren.orders.saga.DrivenOrder.line;
import static dev.warren.orders.saga.DrivenOrder.sku;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderEvent.ItemsReturned;
import dev.warren.events.Provider;
import dev.warren.events.ReturnedUnits;
import dev.warren.events.StockUnits;
import dev.warren.events.StockUnits.Article;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CancelOwnOrder;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import java.time.Duration;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class ReturnsTest {

    private final DrivenOrder order = DrivenOrder.confirmed(Fixtures.TAXED_LINES);

    @Test
    void a_unit_is_refunded_after_its_discount_and_with_its_share_of_the_tax() {
        order.submit(new FulfillOrder(ORDER));

        assertThat(order.takeBack(null, true, sku("TEA", 1))).isEqualTo("ItemsReturned");

        // A third of 29.00 and of 2.57, each rounded down.
        Money refund = Money.parse("USD 10.51");
        assertThat(order.last(ItemsReturned.class))
                .isEqualTo(new ItemsReturned(
                        ORDER,
                        USER,
                        Money.parse("USD 58.25"),
                        1,
                        List.of(new ReturnedUnits(1, "TEA", 1, true, refund)),
                        true,
                        refund,
                        new StockUnits(2, List.of(new Article("TEA", 0, 2), new Article("MUG", 0, 1))),
                        "cart-1042"));
        assertThat(order.state.history().returns().getFirst().author()).isEqualTo("sam");
    }

    @Test
    void no_unit_and_no_charge_is_refunded_twice() {
        order.submit(new FulfillOrder(ORDER));
        order.takeBack(true, false, line(1, 2), line(3, 1));

        assertThat(order.takeBack(true, false, line(1, 2)))
                .startsWith("TOO_MANY_UNITS: line 1 (TEA) has 1 left to be returned");
        assertThat(order.takeBack(false, false, line(1, 1)))
                .startsWith("TOO_MANY_UNITS: line 1 (TEA) has 0 left to be cancelled");
        assertThat(order.takeBack(null, false, line(3, 1))).startsWith("TOO_MANY_UNITS: line 3 (SHIPPING) has 0 left");
        assertThat(order.takeBack(null, false, line(4, 1)))
                .startsWith("INVALID_VALUE: items[0].line must not name a TAX");
    }

    @Test
    void a_key_repeats_its_return_and_a_second_operator_is_refused() {
        order.submit(new FulfillOrder(ORDER));
        ReturnItems first = order.aReturn(true, true, line(1, 1));
        order.submit(first);

        assertThat(order.submit(new ReturnItems(
                        ORDER,
                        first.items(),
                        true,
                        true,
                        null,
                        new ReturnTerms(Provider.STRIPE, true, null),
                        Submission.of("b", 4L).by("kim"))))
                .startsWith("ORDER_CHANGED: ");
        assertThat(order.submit(new ReturnItems(
                        ORDER,
                        first.items(),
                        false,
                        true,
                        null,
                        new ReturnTerms(Provider.STRIPE, true, null),
                        Submission.of(first.submission().key(), 5L).by("sam"))))
                .startsWith("IDEMPOTENCY_KEY_REUSED: ");
        order.submit(new CancelOrder(ORDER, true, true, Submission.PLAIN));
        assertThat(order.submit(first)).isEqualTo("ignored");
        assertThat(order.takeBack(true, true, line(1, 1))).startsWith("CONFLICT: ");
    }

    @Test
    void a_partly_shipped_line_needs_the_kind_of_its_units_also_after_they_were_returned() {
        order.ship(line(1, 1));
        assertThat(order.takeBack(null, true, line(1, 1)))
                .startsWith("CONFLICT: line 1 (TEA) has 1 shipped and 2 open");

        order.takeBack(true, true, line(1, 1));

        assertThat(order.takeBack(null, true, line(1, 1))).contains("Set shipped to true");
    }

    @Test
    void cancelling_the_last_open_unit_fulfills_an_order_that_has_a_shipment() {
        order.ship(line(1, 3));

        assertThat(order.takeBack(null, false, sku("MUG", 1))).isEqualTo("ItemsReturned OrderFulfilled");
        assertThat(order.last(ItemsReturned.class).units())
                .isEqualTo(new StockUnits(3, List.of(new Article("TEA", 0, 3), new Article("MUG", 0, 1))));
        assertThat(order.takeBack(true, true, sku("MUG", 1))).startsWith("TOO_MANY_UNITS: ");
    }

    @Test
    void an_order_that_has_shipped_nothing_keeps_a_unit_and_the_customers_right_to_cancel() {
        assertThat(order.takeBack(null, true, line(1, 3))).isEqualTo("ItemsReturned");

        assertThat(order.takeBack(null, true, line(2, 1))).endsWith("Cancel the order instead");
        assertThat(order.submit(new CancelOwnOrder(ORDER, Duration.ofDays(1)))).isEqualTo("OrderCancelled");
    }

    @Test
    void what_stripe_cannot_refund_is_carried_over_to_the_next_return() {
        var dinars = DrivenOrder.confirmed(List.of(goods("TEA", 3, "KWD 4.000").less(Money.parse("KWD 2.000"))));
        dinars.submit(new FulfillOrder(ORDER));

        for (int i = 0; i < 3; i++) {
            dinars.takeBack(null, true, line(1, 1));
            assertThat(Returns.withheld(dinars.state)).isEqualTo(Money.parse("KWD 0"));
        }

        assertThat(dinars.all(ItemsReturned.class))
                .map(it -> it.refund().toString())
                .containsExactly("KWD 3.330", "KWD 3.330", "KWD 3.340");
    }

    @Test
    void after_50_returns_the_next_one_takes_all_remaining_units() {
        var large = DrivenOrder.confirmed(List.of(goods("TEA", 60, "EUR 1.00")));
        for (int i = 0; i < 50; i++) {
            assertThat(large.takeBack(null, true, line(1, 1))).isEqualTo("ItemsReturned");
        }

        assertThat(large.takeBack(null, true, line(1, 1)))
                .startsWith("CONFLICT: ")
                .contains("limit of 50 returns");
        large.submit(new FulfillOrder(ORDER, Submission.of(null, large.version())));
        assertThat(large.takeBack(null, true, line(1, 10))).isEqualTo("ItemsReturned");
    }
}
