package dev.warren.simulation.generated;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** When a round's circumstances held, and so which features an instance has really met. Not thread-safe. */
final class Timeline {

    private static final Map<Feature, String> EVENTS = Map.of(
            Feature.CANCEL_CALL, Evidence.CANCEL_CALL,
            Feature.CANCEL_EVENT, "Cancelled",
            Feature.UPDATE, "Repriced",
            Feature.ORDERED_UPDATE, "Revised",
            Feature.LIMITED_UPDATE, "Bid",
            Feature.EXTENDING_UPDATE, "Extended");

    private record Period(Feature circumstance, Instant from, Instant to) {}

    private final List<Period> periods = new ArrayList<>();

    void endsNow(Feature circumstance, Instant from) {
        periods.add(new Period(circumstance, from, Instant.now()));
    }

    /** Omits the steps that the instance may not have reached, and the events that were not sent before its end. */
    Set<Feature> metBy(Evidence instance, boolean wasChanged) {
        Plan plan = instance.plan();
        var ending = instance.ending();
        int lastStage = instance.requestsAfter(0)
                .mapToInt(it -> plan.stage(instance.part(it)))
                .max()
                .orElse(0);
        var features = plan.features(ending.completed() ? plan.stages().size() : lastStage + 1);
        features.add(Feature.CANCEL_CALL);
        EVENTS.forEach((feature, kind) -> {
            if (instance.sent(kind).noneMatch(it -> it.publishedAt().isBefore(ending.at()))) {
                features.remove(feature);
            }
        });
        periods.stream()
                .filter(it -> it.from().isBefore(ending.at())
                        && it.to().isAfter(instance.terms().orderedAt()))
                .forEach(it -> features.add(it.circumstance()));
        if (wasChanged && features.contains(Feature.DOWNTIME)) {
            features.add(Feature.CHANGED_DEFINITION);
        }
        return features;
    }
}
