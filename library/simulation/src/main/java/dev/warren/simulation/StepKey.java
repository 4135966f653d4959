package dev.warren.simulation;

import static dev.warren.simulation.StepParticipant.Flag.DUPLICATED;
import static dev.warren.simulation.StepParticipant.Flag.REFUSED;
import static dev.warren.simulation.StepParticipant.Flag.SUCCEEDED;

import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * What decides the future of a step and its participant. It leaves out the counters that only record how the step got
 * there, because each of their combinations would multiply the states of all other steps.
 */
record StepKey(StepState state, StepParticipant participant) {

    static StepKey of(Step<?> step, StepState state, StepParticipant participant) {
        StepState.Status status = state.status();
        if (status == StepState.Status.PENDING || status == StepState.Status.RUNNING) {
            return new StepKey(state, participant);
        }
        boolean mayRepeat = !step.isCall() && participant.is(SUCCEEDED) && !participant.is(DUPLICATED);
        boolean maySucceed = mayRepeat || !participant.open().isEmpty();
        int attempts = maySucceed ? Math.min(state.attempts(), 2) : 0;
        var essence = new StepState(
                status,
                attempts,
                maySucceed && attempts < 2 && state.succeeded(),
                Math.min(state.round(), 1),
                status == StepState.Status.COMPENSATING ? state.compensations() : 0,
                state.sent(),
                state.due(),
                state.reply(),
                null);
        int irrelevant = REFUSED.bit() | (mayRepeat ? 0 : SUCCEEDED.bit());
        return new StepKey(
                essence,
                new StepParticipant(
                        participant.flags() & ~irrelevant,
                        Collections.nCopies(participant.open().size(), 1),
                        relative(participant.undo(), state),
                        relative(participant.earlierUndo(), state)));
    }

    private static StepParticipant.@Nullable Undo relative(StepParticipant.@Nullable Undo undo, StepState state) {
        return undo == null || undo.round() == 0
                ? undo
                : new StepParticipant.Undo(
                        state.round() - undo.round(), state.compensations() - undo.attempt(), undo.isOvertaken());
    }
}
