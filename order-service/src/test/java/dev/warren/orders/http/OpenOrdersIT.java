package dev.warren.orders.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.extras.settings.Change;
import dev.warren.extras.settings.Changes;
import dev.warren.local.TestClient.Answer;
import dev.warren.orders.RunningOrderService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders come in, and nobody works them off. */
@Tag("slow")
class OpenOrdersIT {

    @Test
    void no_more_orders_are_taken_than_may_be_open_until_some_are_done_or_the_limit_is_raised(@TempDir Path folder)
            throws IOException {
        Path settings = folder.resolve("settings.jsonl");
        try (var service = RunningOrderService.start(
                Map.of("orders.open-limit", 3, "warren.settings.file", settings.toString()))) {
            var taken = new ArrayList<String>();
            Answer answer = place(service);
            while (answer.status() == 202) {
                taken.add(answer.id());
                answer = place(service);
            }

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.header("Retry-After")).isEqualTo("5");
            assertThat(taken).hasSizeGreaterThanOrEqualTo(3);
            assertThat(service.count("orders")).isEqualTo(taken.size());

            taken.forEach(order -> assertThat(service.cancel(order).status()).isEqualTo(202));
            await().until(() -> place(service).status() == 202);

            await().until(() -> place(service).status() == 503);
            Changes.append(settings, new Change(Instant.now(), "ada", null, "orders.credit-deadline", "2h", null));
            Changes.append(settings, new Change(Instant.now(), "ada", null, "orders.open-limit", "100000", null));
            String order = await().until(() -> place(service), it -> it.status() == 202)
                    .id();
            assertThat(Instant.parse(service.get("/orders/" + order)
                            .json()
                            .path("deadline")
                            .asText()))
                    .isAfter(Instant.now().plus(Duration.ofHours(1)));
        }
    }

    private static Answer place(RunningOrderService service) {
        return service.post("/orders", Bodies.anOrder());
    }
}
