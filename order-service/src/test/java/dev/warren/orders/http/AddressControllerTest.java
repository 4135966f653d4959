package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.edge.problem.ProblemException;
import dev.warren.events.Address;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.PaymentMethod;
import dev.warren.orders.Fixtures;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.Purchase;
import org.junit.jupiter.api.Test;

class AddressControllerTest {

    @Test
    void an_order_without_a_country_gets_no_address() {
        var placed = new OrderPlaced(
                Fixtures.ORDER,
                Fixtures.USER,
                Fixtures.ITEMS,
                Fixtures.TOTAL,
                PaymentMethod.card("pm_card"),
                OrderPlaced.UNKNOWN_COUNTRY);
        var order = new Order.Confirmed(new Purchase(placed, null), Fixtures.after(3));
        var address = new Address("Ada", null, "1 Elm Street", null, null, "Berlin", null, "DE", null);

        assertThatThrownBy(() -> AddressController.requireSameCountry(order, address))
                .isInstanceOf(ProblemException.class)
                .hasMessageContainingAll("without a country", "deliveryCountry");
    }
}
