package dev.warren.simulation;

import dev.warren.messaging.Decider;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The states of a saga definition with participants that are derived from its steps. */
final class StepsSpace<T> implements StateSpace<StepsWorld<T>> {

    /** @param earlySteps the steps whose reply may arrive although they have not been sent */
    record Bounds(int retries, int faultySteps, int operatorActions, Set<String> earlySteps) {}

    /** @param answers in the order of the steps */
    record Inputs(SagaInput start, List<SagaInput> cancellations, List<StepAnswers> answers) {}

    /** An odd factor keeps numbers distinct, and keeps the hash codes of their combinations from colliding. */
    private static final int SPREAD = 0x9E3779B9;

    private final Map<Object, Integer> numbers = new HashMap<>();
    private final SagaDefinition<T> definition;
    private final List<Step<T>> steps;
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
        steps = definition.model().steps();
    }

    @Override
    public StepsWorld<T> initial() {
        return StepsWorld.initial(steps.stream()
                .map(step -> StepParticipant.idle(
                        step.action() == null || bounds.earlySteps().contains(step.name())))
                .toList());
    }

    @Override
    public Object key(StepsWorld<T> world) {
        if (world.fault() != null) {
            return world;
        }
        var saga = world.saga();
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
                    inputs.answers().get(index),
                    mayBeFaulty,
                    moves);
            step.addAll();
            if (world.operatorActions() < bounds.operatorActions()) {
                step.addOperatorActions();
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
