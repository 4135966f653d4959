package dev.warren.simulation;

import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a saga definition and the participants of its steps.
 *
 * @param steps as often as they occur in this state
 * @param participants in the order of the steps
 * @param updates the classes of the updates that have arrived
 * @param finalEvents the classes of the final events that were published
 * @param fault a rule that the last move broke, or null
 */
record StepsWorld<T>(
        SagaState<T> saga,
        List<Step<T>> steps,
        List<StepParticipant> participants,
        Set<Class<?>> updates,
        List<Class<?>> finalEvents,
        int operatorActions,
        @Nullable Finding fault) {

    static <T> StepsWorld<T> initial(InstanceSteps<T> source) {
        var saga = new SagaState<T>(SagaStatus.NOT_STARTED, null, Map.of(), null, false, 0);
        List<Step<T>> steps = source.of(saga);
        return new StepsWorld<>(saga, steps, steps.stream().map(source::idle).toList(), Set.of(), List.of(), 0, null);
    }

    StepsWorld<T> afterUpdate(Class<?> event) {
        var more = new HashSet<>(updates);
        more.add(event);
        return new StepsWorld<>(saga, steps, participants, more, finalEvents, operatorActions, fault);
    }

    StepsWorld<T> with(int step, StepParticipant participant) {
        if (participants.get(step) == participant) {
            return this;
        }
        var changed = new ArrayList<>(participants);
        changed.set(step, participant);
        return new StepsWorld<>(saga, steps, List.copyOf(changed), updates, finalEvents, operatorActions, fault);
    }

    StepsWorld<T> afterOperatorAction() {
        return new StepsWorld<>(saga, steps, participants, updates, finalEvents, operatorActions + 1, fault);
    }
}
