package dev.warren.simulation;

import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a saga definition and the participants of its steps.
 *
 * @param json the saga's data
 * @param steps as often as they occur in this state
 * @param participants in the order of the steps
 * @param fault a rule that the last move broke, or null
 */
record StepsWorld<T>(
        SagaState<T> saga,
        String json,
        List<Step<T>> steps,
        List<StepParticipant> participants,
        RunRecord record,
        @Nullable Finding fault) {

    static <T> StepsWorld<T> initial(InstanceSteps<T> source) {
        var saga = new SagaState<T>(SagaStatus.NOT_STARTED, null, Map.of(), null, false, 0);
        List<Step<T>> steps = source.of(saga);
        return new StepsWorld<>(
                saga, "null", steps, steps.stream().map(source::idle).toList(), RunRecord.EMPTY, null);
    }

    StepsWorld<T> with(RunRecord next) {
        return new StepsWorld<>(saga, json, steps, participants, next, fault);
    }

    @SuppressWarnings("ReferenceEquality") // only a shortcut
    StepsWorld<T> with(int step, StepParticipant participant) {
        if (participants.get(step) == participant) {
            return this;
        }
        var changed = new ArrayList<>(participants);
        changed.set(step, participant);
        return new StepsWorld<>(saga, json, steps, List.copyOf(changed), record, fault);
    }

    /** Returns the names of the steps that are in effect at their participants. */
    Set<String> inEffect() {
        var names = new LinkedHashSet<String>();
        for (int index = 0; index < steps.size(); index++) {
            if (participants.get(index).is(StepParticipant.Flag.IN_EFFECT)) {
                names.add(steps.get(index).name());
            }
        }
        return names;
    }
}
