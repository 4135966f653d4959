package dev.warren.simulation;

import static dev.warren.simulation.StepParticipant.Flag.DUPLICATED;
import static dev.warren.simulation.StepParticipant.Flag.FAULTY;
import static dev.warren.simulation.StepParticipant.Flag.IN_EFFECT;
import static dev.warren.simulation.StepParticipant.Flag.REFUSED;
import static dev.warren.simulation.StepParticipant.Flag.SUCCEEDED;

import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What decides the future of a step and its participant. It leaves out the counters that only record how the step got
 * there, because each of their combinations would multiply the states of all other steps.
 *
 * @param facts what must be equal for one state to cover another
 * @param options what the participant may still do, but need not; see {@link StateSpace.Key}
 */
record StepKey(List<?> facts, List<Object> options) {

    /**
     * @param hasFailed whether the saga has failed
     * @param countsFaults whether the bound on faulty steps can exclude a move
     */
    static StepKey of(
            Step<?> step, StepState state, StepParticipant participant, boolean hasFailed, boolean countsFaults) {
        var options = new ArrayList<>();
        int flags = participant.flags() & ~(FAULTY.bit() | DUPLICATED.bit());
        if (countsFaults && !participant.is(FAULTY)) {
            options.add("is not yet faulty");
        }
        if (!participant.is(DUPLICATED)) {
            options.add("has sent no duplicate");
        }
        // An effect that has to be undone can only add a fault.
        if (hasFailed && step.compensation() != null && participant.is(IN_EFFECT)) {
            options.add("is in effect");
            flags &= ~IN_EFFECT.bit();
        }
        List<Integer> open = participant.open();
        if (state.status() != StepState.Status.PENDING && state.status() != StepState.Status.RUNNING) {
            addLateAnswers(step, state, participant, options);
            addUndos(state, participant, options);
            return new StepKey(List.of(essence(state), flags & ~(REFUSED.bit() | SUCCEEDED.bit())), options);
        }
        for (int index = 0; index < open.size(); index++) {
            int attempt = open.get(index);
            options.add(List.of("answers", attempt, Collections.frequency(open.subList(0, index), attempt)));
        }
        // The saga relies on the answer for a step without a timeout, so that answer is not a mere option.
        return new StepKey(List.of(state, flags, step.timeout() == null ? open : List.of()), options);
    }

    private static StepState essence(StepState state) {
        return new StepState(
                state.status(),
                state.isParkedBeforeCompensation() ? Math.min(state.attempts(), 2) : 0,
                false,
                Math.min(state.round(), 1),
                state.status() == StepState.Status.COMPENSATING ? state.compensations() : 0,
                state.sent(),
                state.due(),
                state.reply(),
                null,
                state.snapshots());
    }

    private static void addLateAnswers(
            Step<?> step, StepState state, StepParticipant participant, List<Object> options) {
        // After the success of an only attempt, the saga ignores every further one.
        boolean isSettled = state.succeeded() && state.attempts() < 2;
        for (int count = 1; count <= participant.open().size(); count++) {
            options.add(List.of("answers late", count, isSettled, state.attempts() == 0));
        }
        if (!step.isCall() && !isSettled && !participant.is(DUPLICATED)) {
            if (participant.is(SUCCEEDED)) {
                options.add("repeats its success");
            }
            if (state.attempts() > 1 && !participant.open().isEmpty()) {
                options.add("repeats a late success");
            }
        }
    }

    /** The next compensation displaces the earlier one, so that is an option only together with the last one. */
    private static void addUndos(StepState state, StepParticipant participant, List<Object> options) {
        var last = relative(participant.undo(), state);
        if (last != null) {
            options.add(last);
        }
        if (participant.earlierUndo() != null) {
            options.add(Arrays.asList(last, relative(participant.earlierUndo(), state)));
        }
    }

    private static StepParticipant.@Nullable Undo relative(StepParticipant.@Nullable Undo undo, StepState state) {
        if (undo == null || undo.round() == 0) {
            return undo;
        }
        boolean isCurrent = undo.round() == state.round();
        boolean isAwaited = isCurrent && state.status() == StepState.Status.COMPENSATING;
        return new StepParticipant.Undo(
                isCurrent ? 1 : 2, isAwaited && undo.attempt() == state.compensations() ? 1 : 0, undo.isOvertaken());
    }
}
