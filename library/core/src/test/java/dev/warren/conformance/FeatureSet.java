package dev.warren.conformance;

import static dev.warren.conformance.Feature.CANCEL_DELAYED;
import static dev.warren.conformance.Feature.CONSUME_INTERCEPTOR;
import static dev.warren.conformance.Feature.DELAYED;
import static dev.warren.conformance.Feature.DESTINATION;
import static dev.warren.conformance.Feature.DISMISS_GAP;
import static dev.warren.conformance.Feature.ORDERED;
import static dev.warren.conformance.Feature.PUBLISH_INTERCEPTOR;
import static dev.warren.conformance.Feature.RECURRING;
import static dev.warren.conformance.Feature.RETRIES;
import static dev.warren.conformance.Feature.RETRY_NOW;
import static dev.warren.conformance.Feature.SAGA;
import static dev.warren.conformance.Feature.SKIP_AWAITED;

import dev.warren.conformance.Decision.CannotMeet;
import dev.warren.conformance.Decision.RefusedAction;
import dev.warren.conformance.Decision.RefusedAtStartup;
import dev.warren.conformance.Decision.Works;
import dev.warren.conformance.Decision.WorksWithout;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The features of one run, which all act on the same messages. */
record FeatureSet(Set<Feature> features) {

    static FeatureSet of(Feature... features) {
        return new FeatureSet(EnumSet.noneOf(Feature.class)).with(features);
    }

    static FeatureSet parse(String names) {
        return of(Stream.of(names.strip().split("[, ]+")).map(Feature::valueOf).toArray(Feature[]::new));
    }

    FeatureSet with(Feature... more) {
        var all = EnumSet.copyOf(features);
        all.addAll(List.of(more));
        return new FeatureSet(all);
    }

    FeatureSet without(Feature feature) {
        var others = EnumSet.copyOf(features);
        others.remove(feature);
        return new FeatureSet(others);
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    boolean hasAny(Feature... any) {
        return hasAny(List.of(any));
    }

    boolean hasAny(Collection<Feature> any) {
        return !Collections.disjoint(features, any);
    }

    /** Returns whether the feature is used, and no other one suspends its effect. */
    boolean acts(Feature feature) {
        return has(feature) && features.stream().noneMatch(it -> suspends(it, feature));
    }

    private static boolean suspends(Feature one, Feature other) {
        return one != other && Decisions.get(Pair.of(one, other)) instanceof WorksWithout it && it.suspended() == other;
    }

    /** Returns the pairs that a run tests. A suspended feature counts only together with those that suspend it. */
    List<Pair> exercised() {
        var acting = features.stream().filter(this::acts).collect(Collectors.toSet());
        return Pair.among(features).stream()
                .filter(pair -> switch (Decisions.get(pair)) {
                    case Works works -> acting.contains(pair.first()) && acting.contains(pair.second());
                    case WorksWithout it ->
                        acting.contains(it.suspended() == pair.first() ? pair.second() : pair.first());
                    case RefusedAction refused -> true;
                    case RefusedAtStartup refused -> false;
                    case CannotMeet apart -> false;
                })
                .toList();
    }

    /** A cancellation and a dismissal get additional messages, so they can share a run with what they cannot meet. */
    boolean isCompatible() {
        return Pair.among(features).stream().noneMatch(pair -> switch (Decisions.get(pair)) {
            case RefusedAtStartup refused -> true;
            case CannotMeet apart -> !pair.has(CANCEL_DELAYED) && !pair.has(DISMISS_GAP);
            default -> false;
        });
    }

    /** Returns the features of which a run needs one more, or empty if it is complete. */
    Optional<Set<Feature>> lacks() {
        boolean isPlain = hasAny(Decisions.PLAIN_JSON);
        if (has(DESTINATION) && !isPlain) {
            return Optional.of(Decisions.PLAIN_JSON);
        }
        return lacks(DESTINATION, isPlain && hasAny(DELAYED, RECURRING, PUBLISH_INTERCEPTOR, CANCEL_DELAYED))
                .or(() -> lacks(ORDERED, has(SKIP_AWAITED)))
                .or(() -> lacks(RETRIES, has(RETRY_NOW)))
                // The calls of an instance without headers are not intercepted.
                .or(() -> lacks(PUBLISH_INTERCEPTOR, has(SAGA) && has(CONSUME_INTERCEPTOR)))
                .or(() -> lacks(SAGA, hasAny(Decisions.SAGA_ACTIONS)));
    }

    private Optional<Set<Feature>> lacks(Feature feature, boolean isNeeded) {
        return isNeeded && !has(feature) ? Optional.of(Set.of(feature)) : Optional.empty();
    }

    @Override
    public String toString() {
        return features.stream().map(Enum::name).collect(Collectors.joining(","));
    }
}
