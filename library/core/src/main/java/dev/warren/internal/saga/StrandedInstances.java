package dev.warren.internal.saga;

import dev.warren.internal.health.Unfinished;
import dev.warren.internal.support.ProblemLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the instances that this process leaves to a newer release while no such release is running. Thread-safe. */
final class StrandedInstances {

    private static final Logger log = LoggerFactory.getLogger(StrandedInstances.class);

    /** A deadline that was left is found again after a minute, and a message comes again sooner. */
    private static final Duration FORGOTTEN_AFTER = Duration.ofSeconds(70);

    private record Stranded(String fingerprint, long first, long last, String description) {}

    private final ProblemLog problems = new ProblemLog(log);
    private final Map<String, Stranded> byDefinition = new ConcurrentHashMap<>();
    private final KnownDefinitions definitions;

    StrandedInstances(KnownDefinitions definitions) {
        this.definitions = definitions;
    }

    void left(String fingerprint, String description) {
        long now = System.nanoTime();
        byDefinition.compute(
                fingerprint,
                (key, before) -> new Stranded(key, before == null ? now : before.first(), now, description));
    }

    void taken(String fingerprint) {
        if (byDefinition.remove(fingerprint) != null) {
            problems.ended(fingerprint, "No saga instance waits for a newer release any more");
        }
    }

    List<Unfinished> unfinished() {
        var found = new ArrayList<Unfinished>();
        for (Stranded it : byDefinition.values()) {
            var other = definitions.other(it.fingerprint());
            if (System.nanoTime() - it.last() > FORGOTTEN_AFTER.toNanos()) {
                taken(it.fingerprint());
            } else if (other == null || !other.isRunning()) {
                problems.occurred(
                        it.fingerprint(),
                        "A saga instance waits for a newer release that is not running. " + it.description());
                found.add(new Unfinished(
                        Unfinished.Kind.DUE,
                        Duration.ofNanos(System.nanoTime() - it.first()),
                        "a saga instance has waited for a newer release that is not running"));
            }
        }
        return found;
    }
}
