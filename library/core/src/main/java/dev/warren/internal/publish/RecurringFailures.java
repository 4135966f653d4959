package dev.warren.internal.publish;

import dev.warren.internal.connections.Failures;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.support.ProblemLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** Reports the recurring events whose functions throw. One thread updates it, and any may read it. */
final class RecurringFailures {

    /** @param since by {@link System#nanoTime} */
    private record Failure(String description, long since) {}

    private final ProblemLog problems = new ProblemLog(LoggerFactory.getLogger(RecurringEvents.class));
    private volatile Map<String, Failure> byName = Map.of();

    void update(Map<String, Throwable> thrown) {
        var current = new TreeMap<String, Failure>();
        thrown.forEach((name, cause) -> {
            String description =
                    "the recurring event %s cannot be scheduled: %s".formatted(name, Failures.reason(cause));
            Failure earlier = byName.get(name);
            current.put(name, new Failure(description, earlier == null ? System.nanoTime() : earlier.since()));
            problems.occurred(name, "Retrying every second, because %s. Fix its function".formatted(description));
        });
        byName.keySet().stream()
                .filter(name -> !current.containsKey(name))
                .forEach(name -> problems.ended(name, "The recurring event %s is scheduled again".formatted(name)));
        byName = current;
    }

    List<Unfinished> overdue() {
        return byName.values().stream()
                .map(it -> new Unfinished(
                        Unfinished.Kind.DUE, Duration.ofNanos(System.nanoTime() - it.since()), it.description()))
                .toList();
    }

    void describe(Map<String, Object> health) {
        String all = byName.values().stream().map(Failure::description).collect(Collectors.joining("; "));
        if (!all.isEmpty()) {
            health.put("recurring", all);
        }
    }
}
