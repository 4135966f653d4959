package dev.warren.simulation.generated;

import dev.warren.simulation.generated.Part.Action;
import dev.warren.simulation.generated.Part.Compensation;
import dev.warren.simulation.generated.Part.Shape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Generates random plans, each with a pair of constructs that the plans before it lack. */
final class Planner {

    private static final int MOST_STEPS = 4;

    private final List<Set<Feature>> wanted = new ArrayList<>();
    private final Random random;
    private final Predicate<Plan> isAccepted;
    private int names;

    Planner(long seed, Predicate<Plan> isAccepted) {
        this.isAccepted = isAccepted;
        random = new Random(seed);
    }

    Plan next() {
        if (wanted.isEmpty()) {
            wanted.addAll(Pairs.of(
                    Stream.of(Feature.values()).filter(Feature::isConstruct).toList()));
            Collections.shuffle(wanted, random);
        }
        String name = "saga" + names++;
        while (true) {
            Plan plan = generate(name);
            var features = plan.features(MOST_STEPS);
            if (features.containsAll(wanted.getFirst()) && isAccepted.test(plan)) {
                wanted.removeIf(features::containsAll);
                return plan;
            }
        }
    }

    private Plan generate(String name) {
        var extras = EnumSet.range(Feature.ONLY_COMPENSATES, Feature.EXTENDING_UPDATE);
        extras.removeIf(it -> random.nextInt(it == Feature.CANCEL_EVENT ? 2 : 4) > 0);
        var stages = new ArrayList<List<Part>>();
        var parts = new ArrayList<Part>();
        for (int steps = 1 + random.nextInt(MOST_STEPS); parts.size() < steps; ) {
            Part part = part(parts, extras.contains(Feature.SHARED_REPLIES));
            if (stages.isEmpty()
                    || random.nextBoolean()
                    || !part.mayBeParallel()
                    || !stages.getLast().getFirst().mayBeParallel()) {
                stages.add(new ArrayList<>());
            }
            stages.getLast().add(part);
            parts.add(part);
        }
        return new Plan(
                name,
                stages,
                extras,
                random.nextInt(stages.size()),
                pick(List.of(Plan.Content.values())),
                change(parts));
    }

    private Part part(List<Part> earlier, boolean sharesReplies) {
        boolean followsPivot = earlier.stream().anyMatch(it -> it.shape() == Shape.PIVOT);
        var actions = new ArrayList<>(List.of(Action.values()));
        actions.addAll(List.of(Action.COMMAND, Action.COMMAND, Action.COMMAND, Action.CALL, Action.CALL));
        // A saga can wait for each event only once, and after the pivot only for one that is sure to arrive.
        earlier.stream()
                .map(Part::action)
                .filter(it -> it == Action.WAIT || it == Action.NO_TIMEOUT)
                .forEach(actions::remove);
        actions.removeIf(it -> followsPivot && it == Action.WAIT);
        Action action = pick(actions);
        boolean isAnswered = action == Action.COMMAND || action == Action.CALL;
        var shapes = new ArrayList<>(List.of(Shape.PLAIN, Shape.PLAIN));
        if (isAnswered) {
            shapes.addAll(List.of(Shape.values()));
            shapes.removeIf(it -> followsPivot && it == Shape.PIVOT);
        }
        Shape shape = pick(shapes);
        var compensations = List.of(Compensation.values());
        Compensation compensation = switch (shape) {
            case LOOP, PIVOT -> Compensation.NOT_NEEDED;
            case ALTERNATIVE, CONTINUES_ON_TIMEOUT ->
                followsPivot && shape == Shape.ALTERNATIVE ? Compensation.EVENT : pick(compensations.subList(0, 3));
            case PLAIN, LIST ->
                followsPivot || !(isAnswered || action == Action.NOTIFICATION)
                        ? Compensation.NOT_NEEDED
                        : pick(compensations.subList(0, random.nextInt(5) == 0 ? 5 : 4));
        };
        return new Part(
                "s" + earlier.size(),
                sharesReplies ? 0 : earlier.size(),
                action,
                shape,
                compensation,
                random.nextInt(5) == 0,
                (action == Action.COMMAND || action == Action.NO_TIMEOUT) && random.nextBoolean(),
                isAnswered ? random.nextInt(3) : 0);
    }

    private Plan.Change change(List<Part> parts) {
        var changes = new ArrayList<>(List.of(Plan.Change.NONE, Plan.Change.RENAMED_STEPS));
        boolean hasPivot = parts.stream().anyMatch(it -> it.shape() == Shape.PIVOT);
        if (!hasPivot && parts.stream().anyMatch(it -> it.shape() == Shape.ALTERNATIVE)) {
            changes.add(Plan.Change.REMOVED_ALTERNATIVES);
        }
        if (parts.stream().anyMatch(it -> it.shape() == Shape.LOOP)) {
            changes.add(Plan.Change.REPLACED_LOOPS);
        }
        if (parts.stream().anyMatch(it -> it.action() == Action.NO_TIMEOUT && it.reminds())) {
            changes.add(Plan.Change.REMOVED_REMINDER);
        }
        return pick(changes);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
