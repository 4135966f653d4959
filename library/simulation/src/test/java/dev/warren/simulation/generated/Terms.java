package dev.warren.simulation.generated;

import java.time.Duration;
import java.time.Instant;

/**
 * What a customer has ordered. The key contains all of it, so that any event can start an instance.
 *
 * @param extra whether the conditional steps run
 * @param nap how long each sleep takes
 * @param orderedAt a time before the start
 */
record Terms(int number, boolean extra, Duration nap, Instant orderedAt) {

    static Terms of(String key) {
        String[] fields = key.split("_");
        return new Terms(
                Integer.parseInt(fields[0]),
                Boolean.parseBoolean(fields[1]),
                Duration.ofMillis(Long.parseLong(fields[2])),
                Instant.ofEpochMilli(Long.parseLong(fields[3])));
    }

    String key() {
        return number + "_" + extra + "_" + nap.toMillis() + "_" + orderedAt.toEpochMilli();
    }
}
