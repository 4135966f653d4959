package dev.warren.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShopEventsTest {

    @Test
    void every_event_schema_is_listed() {
        assertThat(Released.current())
                .filteredOn(file -> file.matches(".*\\.v\\d+\\.json"))
                .map(file -> file.replace(".json", ""))
                .containsExactlyInAnyOrderElementsOf(ShopEvents.names());
    }

    @ParameterizedTest
    @ValueSource(strings = {ApprovalEvent.REQUESTED, ApprovalEvent.GRANTED, ApprovalEvent.REFUSED})
    void an_approval_event_is_about_its_order_and_is_not_in_the_catalogue(String type) {
        var order = OrderId.parse(Golden.tree(type).get("orderId").asText());

        assertThat(ShopEvents.subject(Golden.shopEvent(type))).isEqualTo(order.value());
        assertThat(ShopEvents.order(Golden.shopEvent(type))).contains(order);
        assertThatExceptionOfType(UnknownEventTypeException.class).isThrownBy(() -> Golden.event(type));
    }
}
