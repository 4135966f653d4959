package dev.warren.system.check;

import dev.warren.system.check.Evidence.Instances;
import dev.warren.system.check.Evidence.Instances.Pause;
import dev.warren.system.check.Evidence.Resource;
import dev.warren.system.check.Violation.Findings;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Checks the service instances and their resources. */
final class Processes {

    private Processes() {}

    /** The registry lists exactly the running instances, and follows a pause in time (I15). */
    static void registry(Facts facts, Findings found) {
        Instances instances = facts.evidence.instances().orElseThrow();
        Duration bound = facts.evidence.limits().registry();
        instances
                .views()
                .forEach((viewer, view) -> found.equal("registry as shown by", viewer, instances.live(), view));
        for (Pause pause : instances.pauses()) {
            within("paused instance shown as SUSPECT", pause, pause.paused(), pause.suspect(), bound, found);
            within("paused instance removed from the registry", pause, pause.paused(), pause.gone(), bound, found);
            within(
                    "resumed instance listed in the registry again",
                    pause,
                    pause.resumed(),
                    pause.returned(),
                    bound,
                    found);
        }
    }

    private static void within(
            String what, Pause pause, Instant from, @Nullable Instant seen, Duration bound, Findings found) {
        if (seen == null || seen.isAfter(from.plus(bound))) {
            found.add(what, pause.instance(), "no later than " + from.plus(bound), seen == null ? "never" : seen);
        }
    }

    /** Each resource count has returned to its baseline (I16). */
    static void resources(Facts facts, Findings found) {
        for (Resource it : facts.evidence.resources().orElseThrow()) {
            if (it.now() > it.baseline() + it.tolerance()) {
                found.add(
                        "number of",
                        it.name(),
                        "%s, at most %s more".formatted(it.baseline(), it.tolerance()),
                        it.now());
            }
        }
    }
}
