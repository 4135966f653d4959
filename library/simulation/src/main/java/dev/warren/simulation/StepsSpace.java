package dev.warren.simulation;

import dev.warren.internal.saga.StepNames;
import dev.warren.messaging.Decider;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The states of a saga definition with participants that are derived from its steps. */
record StepsSpace<T>(
        SagaDefinition<T> definition,
        SearchBounds bounds,
        Inputs inputs,
        StepsDecisions<T> decisions,
        StepsKeys<T> keys,
        Checks<T> checks)
        implements StateSpace<StepsWorld<T>> {

    record Inputs(SagaInput start, List<SagaInput> cancellations, List<SagaInput> updates) {}

    record Checks<T>(StepsChecks<T> steps, LoopChecks<T> loops, DeadEnds<T> deadEnds, FailureReasons<T> reasons) {}

    @Override
    public StepsWorld<T> initial() {
        return StepsWorld.initial(decisions.instance());
    }

    @Override
    public Key key(StepsWorld<T> world) {
        checks.reasons().observeReason(world.saga());
        return keys.of(world);
    }

    @Override
    public long work() {
        return decisions.data().meter.units();
    }

    @Override
    public List<Move<StepsWorld<T>>> moves(StepsWorld<T> world) {
        for (Step<T> step : world.steps()) {
            StepState state = world.saga().step(step.name());
            if (step.flow().is(StepFlow.Trait.LOOP)
                    && state.status() == StepState.Status.COMPLETED
                    && state.attempts() > bounds.iterations()) {
                return movesOutOfLoop(step.name(), world);
            }
        }
        return moves(world, true);
    }

    /** Beyond the bound on iterations, the search follows a single way, to reach the steps after the loop. */
    private List<Move<StepsWorld<T>>> movesOutOfLoop(String loop, StepsWorld<T> world) {
        var others = new Move<>(Move.Kind.BEYOND_BOUNDS, "The saga", "continues", null, () -> world);
        SagaInput wayOut = checks.loops().wayOut(loop, world);
        return wayOut == null
                ? List.of(others)
                : Stream.concat(
                                Stream.of(others),
                                moves(world, false).stream()
                                        .filter(it -> wayOut.equals(it.input()))
                                        .limit(1))
                        .toList();
    }

    private List<Move<StepsWorld<T>>> moves(StepsWorld<T> world, boolean isBounded) {
        var moves = new ArrayList<Move<StepsWorld<T>>>();
        List<Step<T>> steps = world.steps();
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
            boolean mayBeFaulty = !isBounded
                    || faulty < bounds.faultySteps()
                    || world.participants().get(index).is(StepParticipant.Flag.FAULTY);
            var step = new StepMoves<>(
                    decisions,
                    inputs.start().key(),
                    world,
                    index,
                    steps.get(index),
                    decisions.instance().answers(steps.get(index)),
                    mayBeFaulty,
                    moves);
            step.addAll(bounds.retries());
            if (world.record().operatorActions() < bounds.operatorActions()) {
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
            Class<?> type = StepAnswers.payload(update).getClass();
            if (!isBounded || Collections.frequency(world.record().updates(), type) < bounds.updates()) {
                boolean starts =
                        update instanceof SagaInput.StartedBy && world.saga().status() == SagaStatus.NOT_STARTED;
                moves.add(
                        starts
                                ? move(Move.Kind.OPTIONAL, "is started by an update", world, update)
                                : move(
                                        Move.Kind.OPTIONAL,
                                        "is updated",
                                        world.with(world.record().afterUpdate(type)),
                                        update));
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
        checks.steps().check(world);
        var outline = Outline.of(world.saga(), world.json());
        checks.deadEnds().check(world.saga(), outline);
        checks.reasons().observe(world, outline);
        checks.loops().observe(world, bounds.iterations());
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
