package dev.warren.system.topology;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenersTest {

    @ParameterizedTest
    @CsvSource({
        "order.placed.v1,         order.placed.v2",
        "order.free-confirmed.v1, order.confirmed.v1",
        "order.free-cancelled.v1, order.cancelled.v1"
    })
    void a_type_that_is_no_longer_published_needs_its_successor(String retired, String successor) {
        assertThatThrownBy(() -> Listeners.requireReceivable(Set.of(retired, "order.fulfilled.v1")))
                .hasMessageStartingWith("RETIRED_EVENT")
                .hasMessageContainingAll(retired, successor);
        assertThatCode(() -> Listeners.requireReceivable(Set.of(retired, successor)))
                .doesNotThrowAnyException();
    }

    @Test
    void a_listener_without_a_published_type_is_refused_and_offered_only_such_types() {
        assertThatThrownBy(() -> Listeners.requireReceivable(Set.of())).hasMessageStartingWith("BAD_OPTION");
        assertThatThrownBy(() -> Listeners.requireReceivable(Set.of("orders.confirmed")))
                .hasMessageContainingAll("UNKNOWN_EVENT", "order.placed.v2")
                .hasMessageNotContainingAny("order.placed.v1", "order.free-");
    }
}
