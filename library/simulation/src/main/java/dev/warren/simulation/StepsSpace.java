package dev.warren.simulation;

import dev.warren.messaging.Decider;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The states of a saga definition with participants that are derived from its steps. */
final class StepsSpace<T> implements StateSpace<StepsWorld<T>> {

    record Bounds(int retries, int faultySteps, int operatorActions, int iterations) {}

    record Inputs(SagaInput start, List<SagaInput> cancellations, List<SagaInput> updates) {}

    /** An odd factor keeps numbers distinct, and keeps the hash codes of their combinations from colliding. */
    private static final int SPREAD = 0x9E3779B9;

    private final Map<Object, Integer> numbers = new HashMap<>();
    private final SagaDefinition<T> definition;
    private final Bounds bounds;
    private final Inputs inputs;
    private final StepsDecisions<T> decisions;
    private final StepsChecks<T> checks;

    StepsSpace(
            SagaDefinition<T> definition,
            Bounds bounds,
            Inputs inputs,
            StepsDecisions<T> decisions,
            StepsChecks<T> checks) {
        this.definition = definition;
        this.bounds = bounds;
        this.inputs = inputs;
        this.decisions = decisions;
        this.checks = checks;
    }

    @Override
    public StepsWorld<T> initial() {
        return StepsWorld.initial(decisions.instance);
    }

    @Override
    public Object key(StepsWorld<T> world) {
        if (world.fault() != null) {
            return world;
        }
        var saga = world.saga();
        List<Step<T>> steps = world.steps();
        var others = new HashMap<>(saga.steps());
        steps.forEach(step -> others.remove(step.name()));
        var key = new char[2 * (steps.size() + 1)];
        for (int index = 0; index < steps.size(); index++) {
            Step<T> step = steps.get(index);
            put(
                    key,
                    index,
                    StepKey.of(
                            step, saga.step(step.name()), world.participants().get(index)));
        }
        put(
                key,
                steps.size(),
                Arrays.asList(
                        saga.status(),
                        saga.data(),
                        saga.reason(),
                        saga.ended(),
                        steps.stream().map(Step::name).toList(),
                        others,
                        world.updates(),
                        world.finalEvents(),
                        world.operatorActions()));
        // A text is the most compact array with equals and hashCode, and a million keys have to fit in a test's heap.
        return new String(key);
    }

    private void put(char[] key, int index, Object part) {
        int number = numbers.computeIfAbsent(part, it -> numbers.size() * SPREAD);
        key[2 * index] = (char) number;
        key[2 * index + 1] = (char) (number >>> Character.SIZE);
    }

    @Override
    public List<Move<StepsWorld<T>>> moves(StepsWorld<T> world) {
        var moves = new ArrayList<Move<StepsWorld<T>>>();
        List<Step<T>> steps = world.steps();
        if (steps.stream()
                .anyMatch(it -> it.flow().is(StepFlow.Trait.LOOP)
                        && world.saga().step(it.name()).attempts() > bounds.iterations())) {
            return List.of(new Move<>(Move.Kind.BEYOND_BOUNDS, "The saga", "continues", null, () -> world));
        }
        int faulty = 0;
        for (StepParticipant participant : world.participants()) {
            faulty += participant.is(StepParticipant.Flag.FAULTY) ? 1 : 0;
        }
        if (world.saga().status() == SagaStatus.NOT_STARTED) {
            moves.add(move(Move.Kind.RELIABLE, "starts", world, inputs.start()));
        } else if (faulty == 0) {
            moves.add(move(Move.Kind.OPTIONAL, "is started again", world, inputs.start()));
        }
        for (int index = 0; index < steps.size(); index++) {
            boolean mayBeFaulty = faulty < bounds.faultySteps()
                    || world.participants().get(index).is(StepParticipant.Flag.FAULTY);
            var step = new StepMoves<>(
                    decisions,
                    inputs.start().key(),
                    world,
                    index,
                    steps.get(index),
                    decisions.instance.answers(steps.get(index)),
                    mayBeFaulty,
                    moves);
            step.addAll(bounds.retries());
            if (world.operatorActions() < bounds.operatorActions()) {
                step.addOperatorActions();
            }
        }
        for (String name : new TreeSet<>(world.saga().steps().keySet())) {
            if (StepNames.ownerOfReminder(name) != null) {
                moves.add(move(
                        Move.Kind.RELIABLE,
                        "sends the reminder " + name,
                        world,
                        new SagaInput.TimedOut(inputs.start().key(), name)));
            }
        }
        for (SagaInput update : inputs.updates()) {
            Class<?> type = ((SagaInput.Received) update).event().getClass();
            if (!world.updates().contains(type)) {
                moves.add(move(Move.Kind.OPTIONAL, "is updated", world.afterUpdate(type), update));
            }
        }
        for (SagaInput cancellation : inputs.cancellations()) {
            moves.add(move(Move.Kind.OPTIONAL, "is cancelled", world, cancellation));
        }
        return moves;
    }

    private Move<StepsWorld<T>> move(Move.Kind kind, String action, StepsWorld<T> world, SagaInput input) {
        return new Move<>(kind, "The saga", action, input, () -> decisions.apply(world, input));
    }

    @Override
    public void check(StepsWorld<T> world) {
        checks.check(world);
    }

    @Override
    public boolean hasEnded(StepsWorld<T> world) {
        return switch (world.saga().status()) {
            case NOT_STARTED, RUNNING, COMPENSATING -> false;
            case PARKED, COMPLETED, COMPENSATED -> true;
        };
    }

    @Override
    public Decider<?, ?, ?, ?> decider() {
        return decisions.decider();
    }

    /** A definition's decider never compares times, so one instant serves for all and keeps equal states equal. */
    @Override
    public Instant timeOf(StepsWorld<T> world, Move<StepsWorld<T>> move) {
        return Story.START_TIME;
    }

    @Override
    public String storySubject(JavaSource source) {
        String saga =
                source.constant(definition, definition.model().key().getClass()).orElse("saga");
        return "%s.limitRetries(%s)".formatted(saga, bounds.retries());
    }
}
