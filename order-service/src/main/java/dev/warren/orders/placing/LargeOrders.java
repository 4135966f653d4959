package dev.warren.orders.placing;

import dev.warren.messaging.UnavailableException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Limits the memory of the orders that this instance is placing. A request of a few kilobytes can name a hundred
 * articles, and the price list adds a long name to each. Usual orders are not counted, so that large ones cannot keep
 * them out. Thread-safe.
 */
final class LargeOrders {

    static final int USUAL_ITEMS = 10;
    static final int MOST_ITEMS = 5_000;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private final Semaphore room = new Semaphore(MOST_ITEMS);

    /** @throws UnavailableException at once, if there is no room for so many items */
    <T> T place(int items, Supplier<T> placing) {
        if (items <= USUAL_ITEMS) {
            return placing.get();
        }
        if (!room.tryAcquire(items)) {
            throw new UnavailableException(
                    "the large orders that are being placed have reached the limit of %s items".formatted(MOST_ITEMS),
                    RETRY_AFTER,
                    null);
        }
        try {
            return placing.get();
        } finally {
            room.release(items);
        }
    }
}
