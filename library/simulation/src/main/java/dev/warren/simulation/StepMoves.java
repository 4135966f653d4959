package dev.warren.simulation;

import static dev.warren.simulation.Move.Kind.BEYOND_BOUNDS;
import static dev.warren.simulation.Move.Kind.OPTIONAL;
import static dev.warren.simulation.Move.Kind.RELIABLE;
import static dev.warren.simulation.StepParticipant.Flag.COMPENSATION_SENT;
import static dev.warren.simulation.StepParticipant.Flag.CONFIRMED;
import static dev.warren.simulation.StepParticipant.Flag.DUPLICATED;
import static dev.warren.simulation.StepParticipant.Flag.FAULTY;
import static dev.warren.simulation.StepParticipant.Flag.IN_EFFECT;
import static dev.warren.simulation.StepParticipant.Flag.REFUSED;
import static dev.warren.simulation.StepParticipant.Flag.SUCCEEDED;

import dev.warren.messaging.Decision;
import dev.warren.saga.SagaInput;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists what one step's participant, its timer and an operator can do in a state.
 *
 * @param mayBeFaulty whether the bound on faulty steps lets this step time out, throw or repeat itself
 */
record StepMoves<T>(
        StepsDecisions<T> decisions,
        String key,
        StepsWorld<T> world,
        int index,
        Step<T> step,
        StepAnswers answers,
        boolean mayBeFaulty,
        List<Move<StepsWorld<T>>> moves) {

    /** @param retries how often a step is repeated that could be without limit */
    void addAll(int retries) {
        StepParticipant participant = participant();
        int previous = -1;
        for (int attempt : participant.open()) {
            if (attempt != previous) {
                addAnswers(attempt);
            }
            previous = attempt;
        }
        addCompensationAnswers(participant.undo());
        addCompensationAnswers(participant.earlierUndo());
        addTimer(retries);
        if (!participant.is(DUPLICATED)) {
            addDuplicates(SUCCEEDED, step.isCall() ? List.of() : answers.successes());
            addDuplicates(REFUSED, state().request() < 0 ? List.of() : answers.refusals());
            addDuplicates(CONFIRMED, confirmations());
        }
    }

    private List<SagaInput> confirmations() {
        return answers.confirmations().stream()
                .map(input -> input instanceof SagaInput.Received it
                                && decisions
                                        .instance()
                                        .decider
                                        .isShared(it.event().getClass())
                        ? new SagaInput.CompensationSucceeded(key, step.name(), state().round())
                        : input)
                .toList();
    }

    private void addAnswers(int attempt) {
        StepParticipant answered = participant().answered(attempt);
        String success = answered.is(COMPENSATION_SENT)
                ? "takes effect after its compensation, and answers"
                : state().status() == StepState.Status.PENDING
                        ? "takes effect and answers before the saga has reached it"
                        : "takes effect and answers";
        for (SagaInput input : answers.successes()) {
            add(
                    step.timeout() == null ? RELIABLE : OPTIONAL,
                    success,
                    input,
                    answered.tookEffect().with(SUCCEEDED));
        }
        if (attempt != StepParticipant.UNASKED
                && step.timeout() != null
                && !answered.is(IN_EFFECT)
                && !answered.is(COMPENSATION_SENT)) {
            String silence = "takes effect, but never answers";
            moves.add(new Move<>(OPTIONAL, step.name(), silence, null, () -> world.with(index, answered.tookEffect())));
        }
        // From the pivot on, a refusal stands for all attempts.
        boolean isFinal = isRetriedWithoutLimit();
        boolean mayRefuse = !isFinal || !answered.is(IN_EFFECT);
        StepParticipant refused = isFinal ? answered.answeredAll() : answered;
        for (SagaInput input : mayRefuse ? answers.refusals() : List.<SagaInput>of()) {
            add(OPTIONAL, "refuses", input, refused.with(REFUSED));
        }
        if (step.isCall()) {
            var threw = new SagaInput.CallFailed(key, step.name(), attempt, "exception", false);
            if (mayRefuse) {
                add(OPTIONAL, "refuses", new SagaInput.CallFailed(key, step.name(), attempt, "refused", true), refused);
            }
            addFault(OPTIONAL, "takes effect, but the call throws", threw, answered.tookEffect());
            addFault(OPTIONAL, "has no effect, and the call throws", threw, answered);
        }
    }

    private void addCompensationAnswers(StepParticipant.@Nullable Undo undo) {
        var compensation = step.compensation();
        if (undo == null || compensation == null) {
            return;
        }
        String success = undo.isOvertaken() ? "confirms a compensation that came before its effect" : "is undone";
        for (SagaInput input : confirmations()) {
            add(OPTIONAL, success, input, participant().confirmed(undo));
        }
        if (compensation.action() instanceof Step.Call<T>) {
            var succeeded = new SagaInput.CompensationSucceeded(key, step.name(), undo.round());
            add(OPTIONAL, success, succeeded, participant().succeeded(undo));
            StepParticipant failed = participant().without(undo);
            addFault(OPTIONAL, "is not undone, and the call throws", failure(undo, "exception", false), failed);
            addFault(OPTIONAL, "refuses to be undone", failure(undo, "refused", true), failed);
        }
    }

    private SagaInput failure(StepParticipant.Undo undo, String reason, boolean refused) {
        return new SagaInput.CompensationFailed(key, step.name(), undo.round(), undo.attempt(), reason, refused);
    }

    private boolean isRetriedWithoutLimit() {
        return decisions.instance().decider.isCommitted(world.saga())
                && !step.flow().is(StepFlow.Trait.HAS_ALTERNATIVE);
    }

    private void addTimer(int retries) {
        StepState state = state();
        if (state.due() == null || !state.status().isWaiting()) {
            return;
        }
        var timer = new SagaInput.TimedOut(key, step.name());
        if (step.isControl()) {
            add(RELIABLE, "has slept", timer, participant());
        } else if (!state.sent()) {
            boolean isBeyond = state.status() == StepState.Status.RUNNING
                    && isRetriedWithoutLimit()
                    && state.attempts() > Math.max(1, retries);
            add(isBeyond ? BEYOND_BOUNDS : RELIABLE, "is due for its retry", timer, participant());
        } else if (state.status() == StepState.Status.RUNNING) {
            addFault(RELIABLE, "times out", timer, participant());
        } else {
            addFault(RELIABLE, "does not confirm its compensation in time", timer, participant());
        }
    }

    /** A duplicate that the saga ignores leads to the same state, so it does not count against any bound. */
    private void addDuplicates(StepParticipant.Flag delivered, List<SagaInput> inputs) {
        if (participant().is(delivered)) {
            for (SagaInput input : inputs) {
                if (!isIgnored(input)) {
                    addFault(OPTIONAL, "answers twice", input, participant().with(DUPLICATED));
                }
            }
        }
    }

    private boolean isIgnored(SagaInput input) {
        try {
            return decisions.decide(world, input) instanceof Decision.Ignored;
        } catch (RuntimeException reportedWhenTheMoveIsMade) {
            return false;
        }
    }

    void addOperatorActions() {
        StepState state = state();
        boolean isRunning = state.status() == StepState.Status.RUNNING;
        if (state.status().isWaiting()
                && (!isRunning || (step.action() != null && world.saga().reason() == null))) {
            addOperatorAction("is retried by an operator", new SagaInput.Retry(key, step.name()), participant());
        }
        if (step.mayMarkCompensated(state)) {
            // An operator who gives up the pivot has made sure that no attempt takes effect.
            StepParticipant undone =
                    (state.round() > 0 ? participant() : participant().answeredAll()).undone();
            addOperatorAction("is undone by an operator", new SagaInput.MarkCompensated(key, step.name()), undone);
        }
        if (step.maySkip(state, decisions.instance().decider.isCommitted(world.saga()))) {
            addOperatorAction(
                    "is skipped by an operator",
                    new SagaInput.Skip(key, step.name()),
                    state.attempts() > 0 && !step.isControl() ? participant().tookEffect() : participant());
        }
    }

    private void addOperatorAction(String action, SagaInput input, StepParticipant next) {
        moves.add(new Move<>(
                OPTIONAL.excludedUnless(mayBeFaulty),
                step.name(),
                action,
                input,
                () -> decisions.apply(
                        world.with(world.record().afterOperatorAction()).with(index, next.with(FAULTY)), input)));
    }

    private void addFault(Move.Kind kind, String action, SagaInput input, StepParticipant next) {
        add(kind.excludedUnless(mayBeFaulty), action, input, next.with(FAULTY));
    }

    private void add(Move.Kind kind, String action, SagaInput input, StepParticipant next) {
        moves.add(new Move<>(kind, step.name(), action, input, () -> decisions.apply(world.with(index, next), input)));
    }

    private StepParticipant participant() {
        return world.participants().get(index);
    }

    private StepState state() {
        return world.saga().step(step.name());
    }
}
