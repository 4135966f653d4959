package dev.warren.simulation.generated;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Collects what the rounds have checked and found. Thread-safe. */
final class Report {

    private static final int EXAMPLES_PER_RULE = 5;

    private final Pairs pairs = new Pairs();
    private final Map<Rule, Integer> checks = new EnumMap<>(Rule.class);
    private final Map<Rule, Integer> faults = new EnumMap<>(Rule.class);
    private final Map<String, Integer> counts = new TreeMap<>();

    /** To be called only where the rule applies, so that the number of checks shows what the run has proved. */
    synchronized void check(Rule rule, boolean holds, Supplier<String> example) {
        checks.merge(rule, 1, Integer::sum);
        if (!holds && faults.merge(rule, 1, Integer::sum) <= EXAMPLES_PER_RULE) {
            System.out.printf("Fault %s: %s%n", rule, example.get());
        }
    }

    synchronized void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    synchronized void cover(Set<Feature> features) {
        pairs.add(features);
    }

    synchronized Set<String> counted() {
        return Set.copyOf(counts.keySet());
    }

    synchronized List<Set<Feature>> missingPairs() {
        return pairs.missing();
    }

    synchronized Set<Rule> checkedRules() {
        return Set.copyOf(checks.keySet());
    }

    synchronized Set<Rule> brokenRules() {
        return Set.copyOf(faults.keySet());
    }

    synchronized String totals() {
        return "%s with the faults %s".formatted(counts, faults);
    }

    @Override
    public synchronized String toString() {
        var text = new StringBuilder("%s%s%n".formatted(pairs, counts));
        for (Rule rule : Rule.values()) {
            text.append("%-26s%7s checks%5s faults%n"
                    .formatted(rule, checks.getOrDefault(rule, 0), faults.getOrDefault(rule, 0)));
        }
        return text.toString();
    }
}
