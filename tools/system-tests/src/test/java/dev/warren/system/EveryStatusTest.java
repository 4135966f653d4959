package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.events.CancellationReason;
import dev.warren.events.ShopEvents;
import dev.warren.orders.saga.OrderStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the compiler does not name when the saga gets another status: words, and what judges the saga from outside. */
class EveryStatusTest {

    private static final List<String> STATUSES =
            Arrays.stream(OrderStatus.values()).map(OrderStatus::name).toList();

    @Test
    void the_page_has_words_for_every_status() throws IOException {
        Path page = Path.of("../../order-service/src/main/resources/page");
        assertThat(Files.readString(page.resolve("journey.js")) + Files.readString(page.resolve("order-words.js")))
                .contains(STATUSES);
    }

    @Test
    void the_checker_knows_every_status() {
        assertThat(Path.of("../admin/src/main/java/dev/warren/system/check/SagaTable.java"))
                .content()
                .contains(STATUSES);
    }

    @Test
    void the_checker_knows_every_deadline() {
        assertThat(Path.of("../admin/src/main/java/dev/warren/system/check/SagaTable.java"))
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
                .contains(ShopEvents.types().stream()
                        .map(type -> type.name().replaceFirst("\\.v\\d+$", ""))
                        .filter(it -> it.startsWith("order."))
                        // The map ends with the confirmation; the timeline shows what the shop does afterwards.
                        .filter(it -> !it.equals("order.fulfilled"))
                        .map(it -> "[\"" + it + "\",")
                        .toList());
    }
}
