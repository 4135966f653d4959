package dev.warren.messaging.recovery;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether events are really lost. The database also lacks those that are in a queue or being handled, so the
 * count must exceed the queue's depth and stay the same for some time. Not thread-safe.
 */
final class Absence {

    /** @param oldest identifies the first deliveries that this instance has not acknowledged */
    record Sample(long missing, long depth, Set<Object> oldest) {}

    private record Run(Sample last, long since) {}

    private final Map<String, Run> runs = new HashMap<>();

    /** Takes the samples of the queues that lack events, and returns for how long one of them has been short. */
    Duration update(Map<String, Sample> samples, long nanoTime) {
        runs.keySet().retainAll(samples.keySet());
        samples.forEach((queue, sample) -> {
            Run run = runs.get(queue);
            boolean continues = run != null
                    && run.last().missing() == sample.missing()
                    && run.last().missing() > run.last().depth()
                    && sample.missing() > sample.depth()
                    && Collections.disjoint(run.last().oldest(), sample.oldest());
            runs.put(queue, new Run(sample, run != null && continues ? run.since() : nanoTime));
        });
        return Duration.ofNanos(runs.values().stream()
                .mapToLong(it -> nanoTime - it.since())
                .max()
                .orElse(0));
    }
}
