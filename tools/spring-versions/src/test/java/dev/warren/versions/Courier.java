package dev.warren.versions;

import com.example.shop.OrderPlaced;
import dev.warren.spring.WarrenListener;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** A listener that calls another system, which is unavailable at first. */
class Courier {

    final List<UUID> notified = new CopyOnWriteArrayList<>();
    volatile boolean isAvailable;

    @WarrenListener(name = "courier", transactional = false, circuitBreaker = true, rateLimit = "100/1s")
    public void announce(OrderPlaced placed) {
        if (!isAvailable) {
            throw new IllegalStateException("The courier is unavailable");
        }
        notified.add(placed.order());
    }
}
