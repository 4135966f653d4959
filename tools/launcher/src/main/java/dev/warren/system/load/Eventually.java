package dev.warren.system.load;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Polls the system until a condition holds. */
public final class Eventually {

    public static final Duration SOON = Duration.ofSeconds(60);

    private static final Duration AGAIN = Duration.ofMillis(250);

    private Eventually() {}

    /** @throws LocalException with this code if the condition does not hold in time */
    public static void until(String code, String what, Duration atMost, BooleanSupplier isSo) {
        if (!Await.until(atMost, AGAIN, isSo)) {
            throw new LocalException(
                    code,
                    ("timed out after %s s waiting for %s. Run ./warren status to check whether a"
                                    + " component is down.")
                            .formatted(atMost.toSeconds(), what));
        }
    }
}
