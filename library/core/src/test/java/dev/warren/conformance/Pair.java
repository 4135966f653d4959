package dev.warren.conformance;

import java.util.Collection;
import java.util.List;

/** Two different features, in the order of their declaration. */
record Pair(Feature first, Feature second) {

    static Pair of(Feature one, Feature other) {
        return one.compareTo(other) < 0 ? new Pair(one, other) : new Pair(other, one);
    }

    static List<Pair> all() {
        return among(List.of(Feature.values()));
    }

    static List<Pair> among(Collection<Feature> features) {
        return features.stream()
                .flatMap(one ->
                        features.stream().filter(it -> one.compareTo(it) < 0).map(it -> new Pair(one, it)))
                .toList();
    }

    boolean has(Feature feature) {
        return first == feature || second == feature;
    }

    @Override
    public String toString() {
        return first + "," + second;
    }
}
