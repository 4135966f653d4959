package dev.warren.extras.streams;

import dev.warren.WarrenBuilder;
import dev.warren.messaging.requests.Format;
import dev.warren.messaging.requests.RequestException;
import java.time.Duration;

/** The stream of the manual. */
final class Stock {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    record Sku(String name) {}

    record Count(int pieces) {}

    private Stock() {}

    private static Count countOf(Sku sku) {
        return switch (sku.name()) {
            case "unknown" -> throw new RequestException(RequestException.Reason.NOT_FOUND, "there is no such thing");
            default -> new Count(Integer.parseInt(sku.name()));
        };
    }

    // manual:begin
    static final StreamType<Sku, Count> COUNTS = new StreamType<>("stock.counts.v1", Sku.class, Count.class);

    static WarrenBuilder answer(WarrenBuilder service, Streams streams) {
        return service.answers(COUNTS.request(), streams.handler(COUNTS, TIMEOUT, caller -> {
            for (var sku = caller.receive(); sku.isPresent(); sku = caller.receive()) {
                caller.send(countOf(sku.get()));
            }
        }));
    }

    static Count ask(Streams streams, Sku sku) throws InterruptedException {
        try (var stock = streams.open(COUNTS, TIMEOUT, Format.JSON)) {
            stock.send(sku);
            stock.finish();
            return stock.receive().orElseThrow();
        }
    }
    // manual:end
}
