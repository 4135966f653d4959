package dev.warren.system.chaos.handlers;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits up to two minutes for conditions that are expensive to test, because they ask a server. */
final class Waits {

    static final Duration POLL = Duration.ofMillis(500);

    private Waits() {}

    static boolean until(BooleanSupplier condition) {
        return Await.until(Await.LIMIT, POLL, condition);
    }

    static void require(String what, BooleanSupplier condition) {
        if (!until(condition)) {
            throw new LocalException("CHAOS_FAULT", "The wait for %s timed out; see the run's logs".formatted(what));
        }
    }
}
