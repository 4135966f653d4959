package dev.warren.system.timings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** The median time of a call, and the size of its last answer. */
record Timing(double millis, int bytes) {

    private static final long FAST_CALLS = Duration.ofMillis(150).toNanos();
    private static final long SLOW_CALLS = Duration.ofSeconds(1).toNanos();

    /** Repeats a fast call for 150 ms, a slower one eleven times, and one as slow as a command three times. */
    static Timing of(Callable<Callable<Integer>> preparation) throws Exception {
        var nanos = new ArrayList<Long>();
        int bytes = 0;
        long start = System.nanoTime();
        while (nanos.size() < 3 || System.nanoTime() - start < (nanos.size() < 11 ? SLOW_CALLS : FAST_CALLS)) {
            Callable<Integer> call = preparation.call();
            long before = System.nanoTime();
            bytes = call.call();
            nanos.add(System.nanoTime() - before);
        }
        // The first half is the warm-up. Of three calls, the median leaves out a cold first one.
        List<Long> warm = nanos.stream().skip((nanos.size() - 2) / 2).sorted().toList();
        return new Timing(warm.get(warm.size() / 2) / 1e6, bytes);
    }
}
