package dev.warren.orders.placing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderLine;
import dev.warren.orders.Fixtures;
import dev.warren.orders.placing.OrderRequest.Item;
import dev.warren.orders.saga.Purchase;
import java.util.List;
import org.joda.money.Money;
import org.junit.jupiter.api.Test;

class OrderRequestTest {

    @Test
    void the_name_of_the_backend_wins_over_the_list() {
        assertThat(placed(named("Sieb")).lines()).extracting(OrderLine::name).containsExactly("Sieb");
        assertThat(placed(named(null)).lines()).extracting(OrderLine::name).containsExactly("Sieve");
    }

    @Test
    void a_request_repeats_its_order_whatever_its_name_is_now() {
        Purchase first = placed(named("Sieb"));

        assertThat(List.of(named("Sieb"), named("Teesieb"), named(null)))
                .allMatch(it -> RepeatedOrder.describes(it, first));
    }

    private static Purchase placed(OrderRequest request) {
        Item listed = request.items().getFirst().completed(Money.parse("EUR 4.00"), null, "Sieve");
        return request.toPurchase(Fixtures.ORDER, "key", List.of(listed));
    }

    private static OrderRequest named(String name) {
        var items = List.of(new Item("SIEVE", 1, null, null, null, name));
        return new OrderRequest(Fixtures.USER, items, "pm_card", null, null, null, null, null, null, null);
    }
}
