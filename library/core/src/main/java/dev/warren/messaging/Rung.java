package dev.warren.messaging;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * @deprecated Pass a {@link Duration} to {@link Retries#times(int, Duration)} instead.
 * @since 0.1.0
 */
@Deprecated
@API(status = STABLE)
public enum Rung {
    SECOND("1s", Duration.ofSeconds(1)),
    TEN_SECONDS("10s", Duration.ofSeconds(10)),
    MINUTE("60s", Duration.ofSeconds(60));

    private final String label;
    private final Duration wait;

    Rung(String label, Duration wait) {
        this.label = label;
        this.wait = wait;
    }

    /** As it ends the name of the rung's queue. */
    public String label() {
        return label;
    }

    public Duration waiting() {
        return wait;
    }
}
