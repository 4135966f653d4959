package dev.warren.orders.placing;

import static dev.warren.orders.placing.LargeOrders.MOST_ITEMS;
import static dev.warren.orders.placing.LargeOrders.USUAL_ITEMS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.warren.messaging.UnavailableException;
import org.junit.jupiter.api.Test;

class LargeOrdersTest {

    private final LargeOrders orders = new LargeOrders();

    @Test
    void at_the_limit_a_large_order_is_refused_and_a_usual_one_is_placed() {
        String usual = orders.place(MOST_ITEMS, () -> {
            assertThatThrownBy(() -> orders.place(USUAL_ITEMS + 1, () -> "large"))
                    .isInstanceOf(UnavailableException.class)
                    .hasMessageContaining("limit of 5000 items");
            return orders.place(USUAL_ITEMS, () -> "usual");
        });

        assertThat(usual).isEqualTo("usual");
    }

    @Test
    void an_order_that_fails_frees_its_room() {
        assertThatThrownBy(() -> orders.place(MOST_ITEMS, () -> {
                    throw new IllegalArgumentException("no price");
                }))
                .hasMessage("no price");

        assertThat(orders.place(MOST_ITEMS, () -> "placed")).isEqualTo("placed");
    }
}
