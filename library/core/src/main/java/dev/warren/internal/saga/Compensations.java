package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;
import static dev.warren.saga.StepState.Status.COMPENSATED;
import static dev.warren.saga.StepState.Status.COMPENSATING;
import static dev.warren.saga.StepState.Status.COMPLETED;
import static dev.warren.saga.StepState.Status.NOT_COMPENSATED;
import static dev.warren.saga.StepState.Status.PARKED;
import static dev.warren.saga.StepState.Status.RUNNING;
import static dev.warren.saga.StepState.Status.SKIPPED;
import static dev.warren.saga.StepState.Status.TO_COMPENSATE;

import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import java.time.Duration;
import java.util.Optional;

/** The way back: how a saga fails, and how its steps are compensated. */
record Compensations<T>(WorkingInstance<T> saga) {

    void fail(String reason) {
        if (saga.status != SagaStatus.RUNNING) {
            return;
        }
        saga.status = SagaStatus.COMPENSATING;
        saga.reason = reason;
        for (Step<T> step : saga.steps()) {
            StepState state = saga.get(step);
            // A call in progress is awaited, so that its compensation does not overtake it.
            boolean isAbandoned = state.isParkedBeforeCompensation()
                    || (state.status() == RUNNING
                            && !(step.isCall() && (state.sent() || Transition.repeatsInterruptedCall(state))));
            if (state.reply() != null) {
                succeededTooLate(step, state.reply());
            } else if (isAbandoned && (state.attempts() == 0 || step.flow().is(Trait.LOOP))) {
                saga.set(step, SKIPPED);
            } else if (isAbandoned || (state.status() == COMPLETED && !step.isControl())) {
                saga.set(step, TO_COMPENSATE);
            }
        }
    }

    void succeededTooLate(Step<T> step, Object result) {
        // The reply of a step that was given up must not replace that of its alternative.
        if (saga.hasFailed() && !step.flow().mayBeGivenUp()) {
            // A compensation must work without the reply's data anyway.
            var unused = saga.addToData(step, result);
        }
        saga.set(step, saga.change(step).withSuccess().in(TO_COMPENSATE));
    }

    /** After a failure, one at a time in reverse order; otherwise each step that was given up, at once. */
    void begin() {
        if (!saga.hasStep(TO_COMPENSATE)) {
            return;
        }
        for (Step<T> step : saga.steps().reversed()) {
            if (saga.get(step).status() == TO_COMPENSATE && !(saga.hasFailed() && saga.isWaiting())) {
                saga.set(step, saga.change(step).nextRound());
                send(step);
            }
        }
    }

    void send(Step<T> step) {
        Step.Compensation<T> compensation = step.compensation();
        if (step.flow().is(Trait.PIVOT)) {
            saga.park(
                    step,
                    "The pivot has taken effect although the saga has failed. Undo it, and mark it as compensated");
            return;
        }
        if (compensation == null) {
            saga.set(step, NOT_COMPENSATED);
            return;
        }
        saga.set(step, COMPENSATING);
        String problem;
        try {
            problem = saga.attempt(() -> saga.send(step, compensation.action()));
        } catch (RuntimeException e) {
            problem = e.toString();
        }
        if (problem != null) {
            // The function is pure, so it would throw at every retry.
            saga.park(step, "the function that creates the compensation threw " + problem);
        } else if (!compensation.waits()) {
            confirmed(step);
        }
    }

    void confirmed(Step<T> step) {
        succeeded(step, saga.get(step).round());
    }

    void succeeded(Step<T> step, int round) {
        StepState state = saga.get(step);
        if (state.isBeingCompensated() && round == state.round()) {
            saga.set(step, from(state).withProblem(null).in(COMPENSATED));
        }
    }

    void failed(Step<T> step, SagaInput.CompensationFailed call) {
        StepState state = saga.get(step);
        if (state.status() == COMPENSATING
                && state.sent()
                && call.round() == state.round()
                && call.attempt() == state.compensations()) {
            retryOrPark(step, call.reason(), call.refused());
        }
    }

    void retryOrPark(Step<T> step, String problem, boolean isFinal) {
        StepState state = saga.get(step);
        Optional<Duration> delay = isFinal || step.compensation() == null
                ? Optional.empty()
                : step.compensation().retries().delayAfter(state.compensations());
        StepChange failed = from(state).withProblem(problem);
        saga.set(step, delay.isPresent() ? failed.attemptAt(saga.now.plus(delay.get())) : failed.in(PARKED));
    }
}
