package dev.warren.simulation.generated;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Collects what the rounds have checked and found. Thread-safe. */
final class Report {

    private static final int EXAMPLES_PER_RULE = 3;

    private final Pairs pairs = new Pairs();
    private final Map<Rule, Integer> checks = new EnumMap<>(Rule.class);
    private final Map<Rule, List<String>> faults = new EnumMap<>(Rule.class);
    private final Map<String, Integer> counts = new TreeMap<>();

    /** To be called only where the rule applies, so that the number of checks shows what the run has proved. */
    synchronized void check(Rule rule, boolean holds, Supplier<String> example) {
        checks.merge(rule, 1, Integer::sum);
        if (!holds) {
            faults.computeIfAbsent(rule, it -> new ArrayList<>()).add(rule + ": " + example.get());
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

    synchronized List<String> examplesOfFaults() {
        return faults.values().stream()
                .flatMap(it -> it.stream().limit(EXAMPLES_PER_RULE))
                .toList();
    }

    @Override
    public synchronized String toString() {
        var text = new StringBuilder("%s%s%n".formatted(pairs, counts));
        for (Rule rule : Rule.values()) {
            text.append("%-26s%7s checks%5s faults%n"
                    .formatted(
                            rule,
                            checks.getOrDefault(rule, 0),
                            faults.getOrDefault(rule, List.of()).size()));
        }
        return text.toString();
    }
}
