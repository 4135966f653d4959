package dev.warren.internal.saga;

import dev.warren.saga.SagaState;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepState;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The ids of the commands that an instance has sent.
 *
 * @param instance null before the start, and for an instance of a release that had no ids
 */
record SentCommands(@Nullable SagaState<?> state, @Nullable UUID instance, Map<String, String> formerNames) {

    static SentCommands of(@Nullable StoredSaga saga) {
        return saga != null && saga.state() instanceof SagaState<?> state
                ? new SentCommands(state, saga.details().stamp().id(), saga.formerNames())
                : new SentCommands(null, null, Map.of());
    }

    /** Returns whether the instance was started by a release that had no ids. */
    boolean areUnknown() {
        return instance == null && state != null && state.status() != SagaStatus.NOT_STARTED;
    }

    UUID id(String step, int request) {
        return CommandIds.of(Objects.requireNonNull(instance), StepNames.renamed(step, formerNames), request);
    }

    boolean include(@Nullable UUID command) {
        return command != null
                && state != null
                && state.steps().keySet().stream().anyMatch(it -> roundOf(it, command) >= 0);
    }

    /** Returns the round in which a step has sent the command, 0 for its action, or -1. */
    int roundOf(String step, UUID command) {
        if (state == null || instance == null) {
            return -1;
        }
        int request = state.step(step).request();
        if (request < 0) {
            return id(step, request).equals(command) ? 0 : -1;
        }
        while (request >= 0 && !id(step, request).equals(command)) {
            request--;
        }
        return request;
    }

    /** Returns those whose reply the instance waits for. */
    Set<UUID> awaited(StepsProgram<?> program) {
        var ids = new HashSet<UUID>();
        if (state != null && instance != null) {
            state.steps().forEach((name, step) -> {
                if (step.sent() && program.action(name, step.round() > 0) instanceof Step.Publish) {
                    ids.add(id(name, step.request()));
                }
            });
        }
        return ids;
    }

    /** Returns whether a reply of this class could answer one of them now, or be its late success. */
    boolean awaitReply(SagaDecider<?> decider, Class<?> reply) {
        return state != null
                && decider.steps(state).stream().anyMatch(step -> {
                    var current = state.step(step.name());
                    boolean isLate = current.isGivenUp() && !current.succeeded() && reply.equals(step.completedBy());
                    if (isLate && current.status() != StepState.Status.FAILED) {
                        return true;
                    }
                    return current.status().isWaiting()
                            && (current.round() > 0
                                    ? reply.equals(step.confirmedBy())
                                    : reply.equals(step.completedBy())
                                            || step.failures().containsKey(reply));
                });
    }
}
