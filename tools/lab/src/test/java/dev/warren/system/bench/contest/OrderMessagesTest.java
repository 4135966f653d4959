package dev.warren.system.bench.contest;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OrderMessagesTest {

    private final OrderMessages messages = OrderMessages.random(2, false);
    private final UUID first = messages.orders().getFirst();
    private final UUID second = messages.orders().getLast();

    @Test
    void one_row_for_each_message_passes_in_any_order() {
        assertThatNoException().isThrownBy(() -> messages.requireStoredOnce("warren", List.of(second, first)));
    }

    @Test
    void a_lost_message_is_reported() {
        assertThatThrownBy(() -> messages.requireStoredOnce("warren", List.of(first)))
                .hasMessageContaining("missing rows: 1, duplicate or unknown rows: 0");
    }

    @Test
    void a_message_that_was_stored_twice_is_reported() {
        assertThatThrownBy(() -> messages.requireStoredOnce("warren", List.of(first, second, first)))
                .hasMessageContaining("missing rows: 0, duplicate or unknown rows: 1");
    }
}
