package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.CancellationReason;
import dev.warren.events.Catalogue;
import dev.warren.orders.saga.OrderStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the compiler does not name when the saga gets another status: words, and what judges the saga from outside. */
class EveryStatusTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "order-service/src/main/resources/page/journey.js",
                "tools/dev/src/main/java/dev/warren/system/check/SagaTable.java"
            })
    void whoever_tells_orders_apart_by_their_status_knows_them_all(String file) throws IOException {
        assertThat(Files.readString(Path.of("../..", file)))
                .contains(Arrays.stream(OrderStatus.values())
                        .filter(OrderStatus::isOpen)
                        .map(OrderStatus::name)
                        .toList());
    }

    @Test
    void the_checker_knows_every_deadline() {
        assertThat(Path.of("../dev/src/main/java/dev/warren/system/check/SagaTable.java"))
                .content()
                .contains(Arrays.stream(CancellationReason.values())
                        .map(Enum::name)
                        .filter(it -> it.endsWith("_TIMEOUT"))
                        .toList());
    }

    @Test
    void the_map_of_the_page_has_a_place_for_every_event_of_order_service() {
        assertThat(Path.of("../../order-service/src/main/resources/page/journey.js"))
                .content()
                .contains(Catalogue.types().stream()
                        .map(type -> type.name().replaceFirst("\\.v\\d+$", ""))
                        .filter(it -> it.startsWith("order."))
                        .map(it -> "[\"" + it + "\",")
                        .toList());
    }
}
