package dev.warren.orders.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.warren.events.EventType;
import dev.warren.events.ShopEvents;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class ConsumedEventsTest {

    /** An event that is converted but not subscribed to never arrives, and its order would only time out. */
    @Test
    void the_service_subscribes_to_exactly_the_events_that_it_converts() throws IOException {
        for (EventType type : ShopEvents.types()) {
            Object event = example(type);
            boolean isConverted = catchThrowable(() -> OrderInput.of(event, 1)) == null;

            assertThat(OrderInput.CONSUMED.stream().anyMatch(it -> it.isInstance(event)))
                    .as("whether CONSUMED has %s", type.name())
                    .isEqualTo(isConverted);
        }
    }

    private static Object example(EventType type) throws IOException {
        try (InputStream json = ShopEvents.class.getResourceAsStream("/examples/" + type.name() + ".json")) {
            return ShopEvents.read(type.name(), json.readAllBytes());
        }
    }
}
