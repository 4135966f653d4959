package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.ExactRate;
import dev.warren.events.TaxAmount;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Order;
import java.time.Duration;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class OrderViewTest {

    private static final Order ORDER = Fixtures.aPartlyShippedOrder();

    @Test
    void goods_and_charges_are_shown_apart_with_their_counts_and_tax() {
        OrderView view = view(ORDER, false);
        var vat = ExactRate.parse("0.19");

        assertThat(view.items())
                .containsExactly(
                        new ItemView(1, "TEA", "Green tea", 3, eur("10.00"), vat, eur("1.00"), eur("29.00"), 2, 0, 1));
        assertThat(view.charges())
                .containsExactly(new ChargeView(2, "SHIPPING", null, eur("4.90"), null, null, null, false));
        assertThat(view.taxes()).containsExactly(new TaxAmount(vat, eur("24.37"), eur("4.63"), eur("29.00")));
    }

    @Test
    void a_fulfilled_order_has_shipped_the_units_that_are_in_no_shipment() {
        var fulfilled = new Order.Confirmed(ORDER.purchase(), ORDER.progress(), Fixtures.START, Fixtures.START);

        assertThat(view(fulfilled, false).items().getFirst().shipped()).isEqualTo(3);
    }

    @Test
    void only_staff_see_who_entered_a_return_and_they_get_another_etag() {
        OrderView ofStaff = view(ORDER, true);
        OrderView ofCustomer = view(ORDER, false);

        assertThat(ofStaff.returns().getFirst().requestedBy()).isEqualTo("sam");
        assertThat(ofCustomer.returns().getFirst().requestedBy()).isNull();
        assertThat(ofStaff.version(ORDER)).isNotEqualTo(ofCustomer.version(ORDER));
    }

    private static OrderView view(Order order, boolean isForStaff) {
        return OrderView.of(order, Duration.ZERO, null, isForStaff);
    }

    private static Money eur(String amount) {
        return Money.parse("EUR " + amount);
    }
}
