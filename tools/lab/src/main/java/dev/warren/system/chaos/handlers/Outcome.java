package dev.warren.system.chaos.handlers;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.warren.system.chaos.handlers.CallLog.Call;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The result of a run.
 *
 * @param faults those that occurred
 * @param resumedAfter the time from the promotion until both instances and all transactional handlers had committed
 */
record Outcome(
        long seed, Evidence evidence, List<Fault> faults, Optional<Duration> resumedAfter, List<Violation> violations) {

    private static final int MOST_SHOWN = 20;

    Map<Behavior, Long> behaviorCounts() {
        return count(evidence.calls(), Call::behavior);
    }

    Map<Fault.Kind, Long> faultCounts() {
        return count(faults, Fault::kind);
    }

    List<String> report() {
        var summary = Stream.of(
                "seed: " + seed,
                "committed: %s messages, %s effects, %s follow-ups, %s dead letters"
                        .formatted(
                                evidence.messages().size(),
                                evidence.effects().size(),
                                evidence.followUps().size(),
                                evidence.deadLetters().size()),
                "handler calls: " + behaviorCounts(),
                "faults: " + faultCounts(),
                "work resumed after the promotion: %s (target: 15 s)"
                        .formatted(resumedAfter.map(Outcome::seconds).orElse("no")),
                "violations: " + violations.size()
                        + (violations.isEmpty() ? "" : " " + count(violations, Violation::kind)));
        return Stream.concat(violations.stream().limit(MOST_SHOWN).map(Violation::toString), summary)
                .toList();
    }

    static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }

    private static <T, K extends Enum<K>> Map<K, Long> count(List<T> items, Function<T, K> key) {
        return items.stream().collect(groupingBy(key, TreeMap::new, counting()));
    }
}
