package dev.warren.simulation.generated;

import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The pairs of features that have met: two constructs, or a construct and a circumstance. */
final class Pairs {

    static final List<Set<Feature>> ALL = of(EnumSet.allOf(Feature.class));

    private final Set<Set<Feature>> covered = new HashSet<>();

    static List<Set<Feature>> of(Collection<Feature> features) {
        return features.stream()
                .filter(Feature::isConstruct)
                .flatMap(first -> features.stream()
                        .filter(second -> first.compareTo(second) < 0)
                        .<Set<Feature>>map(second -> EnumSet.of(first, second)))
                .toList();
    }

    void add(Set<Feature> features) {
        covered.addAll(of(features));
    }

    List<Set<Feature>> missing() {
        return ALL.stream().filter(it -> !covered.contains(it)).toList();
    }

    /** Returns a table with a row for each feature, and a column for each construct above it. */
    @Override
    public String toString() {
        var table = new StringBuilder("Covered %s of %s pairs (x); the columns are in the order of the rows%n"
                .formatted(covered.size(), ALL.size()));
        for (Feature row : Feature.values()) {
            String cells = EnumSet.allOf(Feature.class).stream()
                    .filter(it -> it.isConstruct() && it.compareTo(row) < 0)
                    .map(it -> covered.contains(EnumSet.of(it, row)) ? "x" : ".")
                    .collect(Collectors.joining(" "));
            table.append("%-23s%s%n".formatted(row, cells));
        }
        return table.toString();
    }
}
