package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;
import static dev.warren.saga.StepState.Status.COMPLETED;
import static dev.warren.saga.StepState.Status.PENDING;
import static dev.warren.saga.StepState.Status.RUNNING;
import static dev.warren.saga.StepState.Status.SKIPPED;

import dev.warren.internal.saga.Transition.RejectedException;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import java.util.List;

/** What an operator can do to an instance. */
record Repairs<T>(Transition<T> transition, WorkingInstance<T> saga) {

    void retry(Step<T> step) throws RejectedException {
        StepState.Status status = saga.get(step).status();
        if (saga.get(step).isParkedBeforeCompensation()) {
            unpark(step);
        } else if (!status.isWaiting() || (status == RUNNING && (saga.hasFailed() || step.action() == null))) {
            throw new RejectedException("has nothing to send again for step %s, which is %s"
                    .formatted(step.name(), status == RUNNING ? "only waiting" : status));
        } else {
            transition.sendAgain(step);
        }
    }

    private void unpark(Step<T> step) {
        StepState state = saga.get(step);
        boolean hasBegun = state.attempts() > 0 && !step.flow().is(Trait.LOOP);
        saga.set(step, from(state).withProblem(null).in(hasBegun ? RUNNING : PENDING));
        new Reminders<>(saga).retry(step);
        if (hasBegun && state.reply() != null) {
            transition.progress().complete(step, state.reply());
        } else if (state.isRefusedAfterPivot() && isNoLongerWanted(step)) {
            saga.set(step, SKIPPED);
        } else if (hasBegun) {
            transition.progress().send(step);
            if (state.isRefusedAfterPivot() && saga.get(step).status() == RUNNING) {
                new DataChanges<>(saga).keepDataForRequest(step);
            }
        } else if (!step.flow().is(Trait.LOOP)) {
            transition.progress().begin(List.of(step));
        }
    }

    /** An update may change the condition of a refused step, because that step has had no effect. */
    private boolean isNoLongerWanted(Step<T> step) {
        var condition = step.condition();
        return condition != null && Boolean.FALSE.equals(RequestComparison.orNull(() -> condition.test(saga.data())));
    }

    void skip(Step<T> step) throws RejectedException {
        StepState state = saga.get(step);
        if (!step.maySkip(state, saga.isCommitted())) {
            throw new RejectedException(
                    state.isBeingCompensated()
                            ? "cannot skip step %s, because it is being compensated. Retry it, or mark it as compensated"
                                    .formatted(step.name())
                            : "can skip a step only while it is parked, or waits from the pivot on, but %s is %s"
                                    .formatted(step.name(), state.status()));
        }
        transition.progress().updates().forgetKeptFor(step);
        if (step.flow().is(Trait.LOOP)) {
            transition.progress().forgetIteration(step);
        }
        // One that may have taken effect is still compensated if a later step fails.
        boolean wasSent = state.attempts() > 0 && !step.isControl();
        saga.set(
                step,
                wasSent
                        ? from(state).withSuccess().in(COMPLETED)
                        : from(state).withProblem(null).in(SKIPPED));
    }

    void markCompensated(Step<T> step) throws RejectedException {
        StepState state = saga.get(step);
        if (!step.mayMarkCompensated(state)) {
            throw new RejectedException(
                    "is not compensating step %s, which is %s".formatted(step.name(), state.status()));
        }
        if (state.isBeingCompensated()) {
            transition.compensations().confirmed(step);
        } else {
            transition.progress().refuse(step, step.name() + " was given up by an operator");
        }
    }

    /** @param skipsEvent whether the instance ends without its final event; otherwise that is tried again */
    void leaveEnd(boolean skipsEvent) throws RejectedException {
        if (!saga.wasParkedAtEnd()) {
            throw new RejectedException("is not parked at its final event");
        }
        saga.ended |= skipsEvent;
    }
}
