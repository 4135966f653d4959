package dev.warren.orders.saga;

import static dev.warren.orders.Fixtures.ORDER;
import static dev.warren.orders.Fixtures.START;
import static dev.warren.orders.Fixtures.USER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.OrderEvent.AddressChanged;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Contradiction;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Decision.Ignored;
import dev.warren.orders.Fixtures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ChangeAddressTest {

    private static final UUID ADDRESS = new UUID(0, 7);
    private static final Instant LATER = START.plus(Duration.ofMinutes(10));

    @Test
    void the_address_changes_once_and_the_order_keeps_its_state_and_times() {
        for (Order before : List.of(
                Fixtures.anOrderAwaitingCredit(),
                Fixtures.anOrderAwaitingApproval(Fixtures.aPurchase(), "stock"),
                Fixtures.anOrderAwaitingPayment(),
                Fixtures.aConfirmedOrder())) {
            var decided = (Decided<Order, Void>) change(before);
            Order after = decided.state();

            assertThat(after.addressId()).isEqualTo(ADDRESS);
            assertThat(after)
                    .usingRecursiveComparison()
                    .ignoringFields("progress")
                    .isEqualTo(before);
            assertThat(decided.published()).singleElement().satisfies(it -> {
                assertThat(it.event()).isEqualTo(new AddressChanged(ORDER, USER, ADDRESS));
                assertThat(it.sequence()).isEqualTo(before.progress().sequence() + 1);
            });
            assertThat(change(after)).isInstanceOf(Ignored.class);
        }
    }

    @Test
    void the_address_is_final_after_a_shipment_a_fulfillment_or_a_cancellation() {
        var fulfilled = new Order.Confirmed(Fixtures.aPurchase(), Fixtures.after(4), START, START);

        assertThat(List.of(Fixtures.aPartlyShippedOrder(), fulfilled, Fixtures.aRefusedOrder()))
                .allSatisfy(order -> assertThat(change(order)).isInstanceOf(Contradiction.class));
    }

    private static Decision<Order, Void> change(Order order) {
        return new OrderSaga(Fixtures.DEADLINES).decide(order, new OrderInput.ChangeAddress(ORDER, ADDRESS), LATER);
    }
}
