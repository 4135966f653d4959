package dev.warren.simulation.generated;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A generated saga. Its second release adds a last step and a field, and its third makes the {@code change}.
 *
 * @param extras the constructs that belong to no step
 * @param biddingStage the stage to which {@link Feature#LIMITED_UPDATE} is limited
 */
record Plan(
        String name, List<List<Part>> stages, Set<Feature> extras, int biddingStage, Content content, Change change) {

    static final String ADDED = "added";
    static final String OWN = "own";

    /** What the requests outside loops contain. Those in a loop always contain the updates. */
    enum Content {
        NOTHING,
        /** Warren must reject an update that comes after a request. */
        UPDATES,
        /** Warren cannot compare such requests, so it applies every update. */
        UPDATES_WITHOUT_EQUALS
    }

    enum Change {
        NONE,
        RENAMED_STEPS,
        REMOVED_ALTERNATIVES,
        REPLACED_LOOPS,
        REMOVED_REMINDER
    }

    boolean has(Feature extra) {
        return extras.contains(extra);
    }

    boolean startsOnEvent() {
        return has(Feature.START_EVENT) || has(Feature.STARTING_UPDATE);
    }

    boolean quotesUpdates(Part part) {
        return content != Content.NOTHING || part.shape() == Part.Shape.LOOP;
    }

    boolean mayRejectUpdates() {
        return content == Content.UPDATES || has(Feature.EXTENDING_UPDATE);
    }

    List<Part> parts() {
        return Stream.concat(stages.stream().flatMap(List::stream), Stream.of(added()))
                .toList();
    }

    Part added() {
        var compensation = pivotStage() < stages.size() ? Part.Compensation.NOT_NEEDED : Part.Compensation.EVENT;
        return new Part(ADDED, 0, Part.Action.NOTIFICATION, Part.Shape.PLAIN, compensation, false, false, 0);
    }

    /** @param request one of {@link Part#requests}, or {@link #OWN}, which has no part */
    Optional<Part> part(String request) {
        return parts().stream().filter(it -> it.requests().contains(request)).findFirst();
    }

    int stage(Part part) {
        return IntStream.range(0, stages.size())
                .filter(it -> stages.get(it).contains(part))
                .findFirst()
                .orElse(stages.size());
    }

    /** Returns a number above every stage if there is no pivot. */
    int pivotStage() {
        return IntStream.range(0, stages.size())
                .filter(it -> stages.get(it).getFirst().shape() == Part.Shape.PIVOT)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    /** Returns the constructs of the whole saga and of its first stages. */
    Set<Feature> features(int stageCount) {
        var features = EnumSet.copyOf(extras);
        stages.stream().limit(stageCount).forEach(stage -> {
            stage.forEach(it -> features.addAll(it.features()));
            if (stage.size() > 1) {
                features.add(Feature.PARALLEL);
            }
        });
        return features;
    }
}
