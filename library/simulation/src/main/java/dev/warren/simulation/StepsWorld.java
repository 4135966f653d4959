package dev.warren.simulation;

import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a saga definition and the participants of its steps.
 *
 * @param participants in the order of the steps
 * @param finalEvents the classes of the final events that were published
 * @param fault a rule that the last move broke, or null
 */
record StepsWorld<T>(
        SagaState<T> saga,
        List<StepParticipant> participants,
        List<Class<?>> finalEvents,
        int operatorActions,
        @Nullable Finding fault) {

    static <T> StepsWorld<T> initial(List<StepParticipant> participants) {
        var saga = new SagaState<T>(SagaStatus.NOT_STARTED, null, Map.of(), null, false, 0);
        return new StepsWorld<>(saga, participants, List.of(), 0, null);
    }

    StepsWorld<T> with(int step, StepParticipant participant) {
        if (participants.get(step) == participant) {
            return this;
        }
        var changed = new ArrayList<>(participants);
        changed.set(step, participant);
        return new StepsWorld<>(saga, List.copyOf(changed), finalEvents, operatorActions, fault);
    }

    StepsWorld<T> afterOperatorAction() {
        return new StepsWorld<>(saga, participants, finalEvents, operatorActions + 1, fault);
    }
}
