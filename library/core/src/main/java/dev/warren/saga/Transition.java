package dev.warren.saga;

import static dev.warren.saga.StepState.Status.COMPENSATED;
import static dev.warren.saga.StepState.Status.COMPENSATING;
import static dev.warren.saga.StepState.Status.COMPLETED;
import static dev.warren.saga.StepState.Status.FAILED;
import static dev.warren.saga.StepState.Status.NOT_COMPENSATED;
import static dev.warren.saga.StepState.Status.PARKED;
import static dev.warren.saga.StepState.Status.PENDING;
import static dev.warren.saga.StepState.Status.RUNNING;
import static dev.warren.saga.StepState.Status.SKIPPED;
import static dev.warren.saga.StepState.Status.TO_COMPENSATE;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rules of every saga: how one input changes an {@link Instance}, and which steps or compensations follow. */
record Transition<T>(SagaModel<T> model, List<Step<T>> steps, Instance<T> saga) {

    /** The input makes no sense in the instance's state. */
    static final class RejectedException extends Exception {
        RejectedException(String reason) {
            super(reason, null, false, false);
        }
    }

    void start(T data) {
        if (saga.status == SagaStatus.NOT_STARTED) {
            saga.data(data);
            saga.status = SagaStatus.RUNNING;
            if (saga.reason != null) {
                fail(saga.reason);
            }
        }
    }

    void cancel(String reason) {
        if (saga.status == SagaStatus.NOT_STARTED && saga.reason == null) {
            saga.reason = reason;
        }
        fail(reason);
    }

    void succeeded(Step<T> step, Object result) {
        StepState state = saga.get(step);
        // After a retry, a second success may stem from an attempt that took effect after the compensation.
        boolean isDuplicate = state.succeeded() && (state.attempts() <= 1 || !hasFailed());
        if (isDuplicate || saga.status == SagaStatus.COMPLETED) {
            return;
        }
        if (hasFailed()) {
            apply(step, result, TO_COMPENSATE);
        } else if (awaitsAnswer(state)) {
            apply(step, result, COMPLETED);
        } else if (state.reply() == null && !step.isCall()) {
            saga.set(step, state.withReply(result).withProblem(state.status() == PARKED ? state.problem() : null));
        }
    }

    private static boolean awaitsAnswer(StepState state) {
        return state.status() == RUNNING || (state.isParkedBeforeCompensation() && state.attempts() > 0);
    }

    private void apply(Step<T> step, Object result, StepState.Status next) {
        var success = step.success();
        String problem = success == null
                ? null
                : saga.attempt(() -> saga.data(success.update().apply(saga.data(), result)));
        if (problem == null || next == TO_COMPENSATE) {
            // A compensation must work without the reply's data anyway.
            saga.set(step, saga.get(step).withSuccess().in(next));
        } else {
            if (saga.execution.canStore(result)) {
                saga.set(step, saga.get(step).withReply(result));
            }
            park(step, problem);
        }
    }

    private void park(Step<T> step, String problem) {
        saga.set(step, saga.get(step).withProblem(problem).in(PARKED));
    }

    void refused(Step<T> step, String reason) {
        StepState state = saga.get(step);
        if (awaitsAnswer(state)) {
            // The refusal may answer only one of several attempts.
            saga.set(step, state.attempts() > 1 ? TO_COMPENSATE : FAILED);
            fail(reason);
        } else if (state.equals(StepState.PENDING) && !hasFailed() && !saga.ended) {
            saga.set(step, state.withProblem(reason));
        }
    }

    /** @param mayRetry false if the failure is of a kind that the step does not retry */
    void callFailed(Step<T> step, SagaInput.CallFailed call, boolean mayRetry) {
        StepState state = saga.get(step);
        if (state.status() == RUNNING && call.attempt() == state.attempts()) {
            String reason =
                    step.name() + (call.reason().equals(SagaDecider.TIMED_OUT) ? " " : " failed: ") + call.reason();
            if (call.refused()) {
                refused(step, reason);
            } else if (!mayRetry) {
                saga.set(step, TO_COMPENSATE);
                fail(reason);
            } else if (state.sent()) {
                retryOrFail(step, reason);
            }
        } else if (state.round() > 0 && !call.refused()) {
            // The call outlasted its timeout, and may have taken effect after the compensation.
            saga.set(step, TO_COMPENSATE);
        }
    }

    /** @param timeout of a call that has started late; null if it has not started, and so is no attempt */
    void reschedule(Step<T> step, SagaCall call, @Nullable Instant timeout) {
        StepState state = saga.get(step);
        int attempt = state.status() == RUNNING ? state.attempts() : state.compensations();
        if (!state.sent() || call.round() != state.round() || call.attempt() != attempt) {
            return;
        }
        saga.set(step, timeout == null ? state.unsent() : state.withDue(timeout));
        if (timeout == null && state.status() == RUNNING && hasFailed()) {
            saga.set(step, attempt == 1 ? SKIPPED : TO_COMPENSATE);
        }
    }

    void sendQueuedCalls() {
        steps.stream().filter(step -> saga.get(step).isQueued()).forEach(this::sendAgain);
    }

    void timerExpired(Step<T> step) {
        StepState state = saga.get(step);
        if (state.due() == null) {
            return;
        }
        if (!state.sent()) {
            sendAgain(step);
        } else if (state.status() == RUNNING) {
            retryOrFail(step, step.name() + " timed out");
        } else {
            retryOrPark(step, "timed out", false);
        }
    }

    private void retryOrFail(Step<T> step, String reason) {
        StepState state = saga.get(step);
        Optional<Duration> delay = step.retries().delayAfter(state.attempts());
        if (delay.isPresent() && !hasFailed()) {
            saga.set(step, state.attemptAt(saga.now.plus(delay.get())));
        } else {
            saga.set(step, TO_COMPENSATE);
            fail(reason);
        }
    }

    private void fail(String reason) {
        if (saga.status != SagaStatus.RUNNING) {
            return;
        }
        saga.status = SagaStatus.COMPENSATING;
        saga.reason = reason;
        for (Step<T> step : steps) {
            StepState state = saga.get(step);
            // A call in progress is awaited, so that its compensation does not overtake it.
            boolean isAbandoned = state.isParkedBeforeCompensation()
                    || (state.status() == RUNNING && !(step.isCall() && state.sent()));
            if (state.reply() != null) {
                apply(step, state.reply(), TO_COMPENSATE);
            } else if (isAbandoned && state.attempts() == 0) {
                saga.set(step, SKIPPED);
            } else if (isAbandoned || state.status() == COMPLETED) {
                saga.set(step, TO_COMPENSATE);
            }
        }
    }

    private boolean hasFailed() {
        return saga.reason != null && saga.status != SagaStatus.NOT_STARTED;
    }

    void confirmed(Step<T> step) {
        compensated(step, saga.get(step).round());
    }

    void compensated(Step<T> step, int round) {
        StepState state = saga.get(step);
        if (isBeingCompensated(state) && round == state.round()) {
            saga.set(step, state.withProblem(null).in(COMPENSATED));
        }
    }

    private static boolean isBeingCompensated(StepState state) {
        return state.status() == COMPENSATING || (state.status() == PARKED && state.round() > 0);
    }

    void compensationFailed(Step<T> step, SagaInput.CompensationFailed call) {
        StepState state = saga.get(step);
        if (state.status() == COMPENSATING
                && state.sent()
                && call.round() == state.round()
                && call.attempt() == state.compensations()) {
            retryOrPark(step, call.reason(), call.refused());
        }
    }

    private void retryOrPark(Step<T> step, String problem, boolean isFinal) {
        StepState state = saga.get(step).withProblem(problem);
        Optional<Duration> delay = isFinal || step.compensation() == null
                ? Optional.empty()
                : step.compensation().retries().delayAfter(state.compensations());
        saga.set(step, delay.map(it -> state.attemptAt(saga.now.plus(it))).orElse(state.in(PARKED)));
    }

    void retry(Step<T> step) throws RejectedException {
        StepState.Status status = saga.get(step).status();
        if (saga.get(step).isParkedBeforeCompensation()) {
            unpark(step);
            return;
        }
        if (!status.isWaiting() || (status == RUNNING && (hasFailed() || step.action() == null))) {
            throw new RejectedException("has nothing to send again for step %s, which is %s"
                    .formatted(step.name(), status == RUNNING ? "only waiting" : status));
        }
        sendAgain(step);
    }

    private void unpark(Step<T> step) {
        StepState state = saga.get(step).withProblem(null);
        saga.set(step, state.in(state.attempts() == 0 ? PENDING : RUNNING));
        if (state.attempts() == 0) {
            begin(List.of(step));
        } else if (state.reply() != null) {
            apply(step, state.reply(), COMPLETED);
        } else {
            send(step);
        }
    }

    /** @param skipsEvent whether a failed instance ends without its final event; otherwise that is tried again */
    void leaveEnd(boolean skipsEvent) throws RejectedException {
        if (!saga.wasParkedAtEnd() || (skipsEvent && !hasFailed())) {
            throw new RejectedException("is not parked at the event of " + (skipsEvent ? "onFailure(…)" : "its end"));
        }
        saga.ended |= skipsEvent;
    }

    private void sendAgain(Step<T> step) {
        if (saga.get(step).status() == RUNNING) {
            send(step);
        } else {
            sendCompensation(step);
        }
    }

    void markCompensated(Step<T> step) throws RejectedException {
        if (!isBeingCompensated(saga.get(step))) {
            throw new RejectedException("is not compensating step %s, which is %s"
                    .formatted(step.name(), saga.get(step).status()));
        }
        confirmed(step);
    }

    /** Begins steps or compensations until the saga has to wait, or ends. */
    void advance() {
        while (saga.status == SagaStatus.RUNNING && !isWaiting()) {
            model.stages().stream()
                    .map(stage -> stage.stream()
                            .filter(step -> saga.get(step).status() == PENDING)
                            .toList())
                    .filter(pending -> !pending.isEmpty())
                    .findFirst()
                    .ifPresentOrElse(this::begin, () -> end(SagaStatus.COMPLETED, model.onSuccess()));
        }
        if (hasFailed()) {
            compensate();
        } else if (saga.status == SagaStatus.RUNNING && saga.hasStep(PARKED)) {
            saga.status = SagaStatus.PARKED;
        }
    }

    private void begin(List<Step<T>> stage) {
        var wanted = new ArrayList<Step<T>>();
        for (Step<T> step : stage) {
            String problem = saga.attempt(() -> {
                if (step.condition() == null || step.condition().test(saga.data())) {
                    wanted.add(step);
                } else {
                    saga.set(step, SKIPPED);
                }
            });
            if (problem != null) {
                park(step, problem);
            }
        }
        for (Step<T> step : wanted) {
            String earlyRefusal = saga.get(step).problem();
            if (earlyRefusal != null) {
                saga.set(step, FAILED);
                fail(earlyRefusal);
                return;
            }
        }
        for (Step<T> step : wanted) {
            Object earlyReply = saga.get(step).reply();
            if (earlyReply != null) {
                apply(step, earlyReply, COMPLETED);
            } else {
                saga.set(step, RUNNING);
                send(step);
            }
        }
    }

    private void send(Step<T> step) {
        String problem = saga.attempt(() -> saga.send(step, step.action()));
        if (problem != null) {
            park(step, problem);
        } else if (!step.waits()) {
            saga.set(step, saga.get(step).withSuccess().in(COMPLETED));
        }
    }

    private void compensate() {
        for (Step<T> step : steps.reversed()) {
            if (saga.get(step).status() == TO_COMPENSATE && !isWaiting()) {
                saga.set(step, saga.get(step).nextRound());
                sendCompensation(step);
            }
        }
        if (isWaiting()) {
            saga.status = saga.hasStep(PARKED) ? SagaStatus.PARKED : SagaStatus.COMPENSATING;
        } else {
            end(SagaStatus.COMPENSATED, model.onFailure());
        }
    }

    private boolean isWaiting() {
        return saga.hasStep(RUNNING) || saga.hasStep(COMPENSATING) || saga.hasStep(PARKED);
    }

    private void sendCompensation(Step<T> step) {
        Step.Compensation<T> compensation = step.compensation();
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
            retryOrPark(step, "the function that creates the compensation threw " + problem, true);
            return;
        }
        if (!compensation.waits()) {
            confirmed(step);
        }
    }

    private void end(SagaStatus status, SagaModel.@Nullable Ending<T> ending) {
        String reason = Objects.requireNonNullElse(saga.reason, "");
        String problem = ending == null || saga.ended
                ? null
                : saga.attempt(() -> saga.publish(ending.event().apply(saga.data(), reason)));
        if (problem == null) {
            saga.status = status;
            saga.ended = true;
        } else {
            saga.parkAtEnd(problem);
        }
    }
}
