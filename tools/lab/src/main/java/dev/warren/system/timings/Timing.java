package dev.warren.system.timings;

import dev.warren.system.bench.runner.Median;
import dev.warren.system.bench.runner.Runner;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** The median time of a call, and the size of its last answer. */
record Timing(double millis, int bytes) {

    private static final long FAST_CALLS = Duration.ofMillis(150).toNanos();
    private static final long SLOW_CALLS = Duration.ofSeconds(1).toNanos();

    /** Repeats a fast call for 150 ms, a slower one eleven times, and one as slow as a command three times. */
    static Timing of(Callable<Callable<Integer>> preparation) throws Exception {
        long start = System.nanoTime();
        var runner = new Runner<Callable<Callable<Integer>>, Timing>(
                List.of(preparation),
                calls -> calls < 3 || System.nanoTime() - start < (calls < 11 ? SLOW_CALLS : FAST_CALLS));
        List<Timing> calls = runner.measure("call", it -> ofOneCall(it.call()));
        // The first half is the warm-up. Of three calls, the median leaves out a cold first one.
        double millis = Median.of(calls.stream().skip((calls.size() - 2) / 2).mapToDouble(Timing::millis));
        return new Timing(millis, calls.getLast().bytes());
    }

    private static Timing ofOneCall(Callable<Integer> call) throws Exception {
        long start = System.nanoTime();
        int bytes = call.call();
        return new Timing((System.nanoTime() - start) / 1e6, bytes);
    }
}
