package dev.warren.system.bench;

import java.time.Duration;
import java.util.List;

/**
 * The size of a measurement.
 *
 * @param warmUp the number of orders before the first run
 * @param duration of each fixed rate
 */
record Plan(
        int warmUp,
        int orders,
        int users,
        int connections,
        List<Integer> rates,
        Duration duration,
        Duration perfTestDuration,
        int runs) {}
