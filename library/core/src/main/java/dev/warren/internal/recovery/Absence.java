package dev.warren.internal.recovery;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Decides whether events are really lost. The database also lacks those that are in a queue or being handled, so the
 * same ids must stay missing for some time, and be more than the queue holds. Not thread-safe.
 */
final class Absence {

    /** @param oldest identifies the first deliveries that this instance has not acknowledged */
    record Sample(Set<UUID> missing, long depth, Set<Object> oldest) {}

    private record Run(Sample last, long since) {}

    private final Map<String, Run> runs = new HashMap<>();

    /** Takes the samples of the queues that lack events, and returns for how long one of them has been short. */
    Duration update(Map<String, Sample> samples, long nanoTime) {
        runs.keySet().retainAll(samples.keySet());
        samples.forEach((queue, sample) -> {
            Run run = runs.get(queue);
            // An event that any comparison has found, such as a retry, is not lost.
            var always = new HashSet<>(sample.missing());
            if (run != null && !Collections.disjoint(always, run.last().missing())) {
                always.retainAll(run.last().missing());
            }
            boolean continues = run != null
                    && always.equals(run.last().missing())
                    && always.size() > Math.max(run.last().depth(), sample.depth())
                    && Collections.disjoint(run.last().oldest(), sample.oldest());
            var last = new Sample(always, sample.depth(), sample.oldest());
            runs.put(queue, new Run(last, run != null && continues ? run.since() : nanoTime));
        });
        return Duration.ofNanos(runs.values().stream()
                .mapToLong(it -> nanoTime - it.since())
                .max()
                .orElse(0));
    }
}
