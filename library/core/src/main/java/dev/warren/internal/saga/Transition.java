package dev.warren.internal.saga;

import static dev.warren.internal.saga.StepChange.from;
import static dev.warren.saga.StepState.Status.COMPLETED;
import static dev.warren.saga.StepState.Status.PARKED;
import static dev.warren.saga.StepState.Status.RUNNING;
import static dev.warren.saga.StepState.Status.SKIPPED;
import static dev.warren.saga.StepState.Status.TO_COMPENSATE;

import dev.warren.messaging.Retries;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import dev.warren.saga.SagaModel;
import dev.warren.saga.SagaStatus;
import dev.warren.saga.Step;
import dev.warren.saga.StepFlow;
import dev.warren.saga.StepFlow.Trait;
import dev.warren.saga.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rules of every saga: how one input changes an instance. {@link ForwardSteps} then finds what follows. */
record Transition<T>(
        SagaModel<T> model, WorkingInstance<T> saga, ForwardSteps<T> progress, Compensations<T> compensations) {

    /** The problems of a step whose call a shutdown or a crash has interrupted. The texts are stored. */
    private static final String FIRST_INTERRUPTED = "the first call was interrupted by a shutdown";

    private static final String RETRY_INTERRUPTED = "a retry was interrupted by a shutdown";
    private static final String LOST = "a call was lost with its process";

    /** How often a lost call is repeated beyond its retries. */
    private static final int EXTRA_ATTEMPTS = 3;

    /** The input makes no sense in the instance's state. */
    static final class RejectedException extends Exception {
        RejectedException(String reason) {
            super(reason, null, false, false);
        }
    }

    static <T> Transition<T> of(SagaModel<T> model, WorkingInstance<T> saga) {
        var compensations = new Compensations<>(saga);
        return new Transition<>(model, saga, new ForwardSteps<>(model, saga, compensations), compensations);
    }

    void start(T data) {
        if (saga.status != SagaStatus.NOT_STARTED) {
            return;
        }
        saga.data(data);
        saga.status = SagaStatus.RUNNING;
        progress.updates().applyKeptAtStart();
        saga.steps().forEach(this::requireValidList);
        String cancellation = saga.reason;
        if (cancellation != null) {
            saga.execution.ignored("the steps do not run, because a cancellation arrived before the start");
            // These stand for what the caller has done, so they are compensated although no step has run.
            saga.steps().stream().takeWhile(Step::onlyCompensates).forEach(step -> progress.begin(List.of(step)));
            compensations.fail(cancellation);
        }
    }

    /** Refuses a list at the start, instead of parking the instance after the earlier steps have taken effect. */
    private void requireValidList(Step<T> step) {
        try {
            Optional.ofNullable(step.flow().items()).ifPresent(it -> it.keys().apply(saga.data()));
        } catch (StepFlow.InvalidListException e) {
            throw e;
        } catch (RuntimeException comesWithAReply) {
            // The step reads the list again when it begins.
        }
    }

    void cancel(String reason) {
        if (saga.status == SagaStatus.NOT_STARTED && saga.reason == null) {
            saga.reason = reason;
            saga.execution.kept("the instance has not started, and this cancellation will stop its start");
        } else if (saga.ended || saga.reason != null) {
            saga.execution.ignored("a cancellation came after the end, a failure or another cancellation");
        } else if (saga.isCommitted()) {
            saga.execution.ignored("a cancellation came after the pivot was sent");
        }
        if (!saga.ended && !saga.isCommitted()) {
            compensations.fail(reason);
        }
    }

    void update(Object event) throws RejectedException {
        if (progress.updates().receive(event)) {
            saga.steps().stream()
                    .filter(it ->
                            it.flow().is(Trait.WAKES_BY_DATA) && saga.get(it).status() == RUNNING)
                    .forEach(progress::send);
        }
    }

    void succeeded(Step<T> step, Object result) {
        StepState state = saga.get(step);
        boolean isTooLate = saga.hasFailed() || state.isGivenUp();
        // After a retry, a second success may stem from an attempt that took effect after the compensation.
        boolean isDuplicate = state.succeeded() && (state.attempts() <= 1 || !isTooLate);
        if (isDuplicate || (saga.ended && !isTooLate)) {
            ignoreReply(step);
            return;
        }
        if (isTooLate) {
            compensations.succeededTooLate(step, result);
        } else if (state.awaitsAnswer()) {
            progress.complete(step, result);
        } else if (state.reply() == null && !step.isCall()) {
            saga.set(
                    step, from(state).withReply(result).withProblem(state.status() == PARKED ? state.problem() : null));
            if (state.status() == SKIPPED || state.status() == COMPLETED) {
                ignoreReply(step);
            } else {
                keepReply(step);
            }
        } else {
            ignoreReply(step);
        }
    }

    private void keepReply(Step<T> step) {
        saga.execution.kept("step %s has not begun, and this reply will decide it".formatted(step.name()));
    }

    private void ignoreReply(Step<T> step) {
        if (!step.isCall()) {
            saga.execution.ignored("step %s has its reply already, or needs none".formatted(step.name()));
        }
    }

    void refused(Step<T> step, String reason) {
        StepState state = saga.get(step);
        // A step that is parked after a refusal must not count its duplicate.
        if (state.awaitsAnswer() && !reason.equals(state.problem())) {
            progress.refuse(step, reason);
        } else if (state.equals(StepState.PENDING) && !saga.hasFailed() && !saga.ended) {
            saga.set(step, from(state).withProblem(reason));
            keepReply(step);
        } else {
            ignoreReply(step);
        }
    }

    /** @param mayRetry false if the failure is of a kind that the step does not retry */
    void callFailed(Step<T> step, SagaInput.CallFailed call, boolean mayRetry) {
        StepState state = saga.get(step);
        if (state.status() == RUNNING && call.attempt() == state.attempts()) {
            boolean isTimeout = call.reason().equals(SagaDecider.TIMED_OUT);
            String reason = step.name() + (isTimeout ? " " : " failed: ") + call.reason();
            if (call.refused()) {
                refused(step, reason);
            } else if (!mayRetry) {
                giveUp(step, reason, false);
            } else if (state.sent()) {
                retryOrGiveUp(step, reason, isTimeout);
            }
        } else if (state.round() > 0 && !call.refused()) {
            // The call outlasted its timeout, and may have taken effect after the compensation.
            saga.set(step, TO_COMPENSATE);
        }
    }

    /** @param timeout of a call that has started late; null if it has not started, and so is no attempt */
    void reschedule(Step<T> step, SagaCall call, @Nullable Instant timeout) {
        StepState state = saga.get(step);
        if (!isAwaited(call, state)) {
            return;
        }
        saga.set(step, timeout == null ? from(state).unsent() : from(state).withDue(timeout));
        if (timeout == null
                && state.status() == RUNNING
                && saga.hasFailed()
                && !repeatsInterruptedCall(saga.get(step))) {
            saga.set(step, call.attempt() == 1 ? SKIPPED : TO_COMPENSATE);
        }
    }

    /** The first attempt of an action stays counted, because the count shows that the step may have taken effect. */
    void postpone(Step<T> step, SagaCall call) {
        StepState state = saga.get(step);
        if (isAwaited(call, state) && state.status() == RUNNING && call.attempt() == 1) {
            saga.set(step, from(state).in(saga.hasFailed() ? TO_COMPENSATE : RUNNING));
        } else {
            reschedule(step, call, null);
        }
    }

    /** A first attempt stays counted as in {@link #postpone}, and its mark grants another retry. */
    void interrupted(Step<T> step, SagaCall call) {
        StepState state = saga.get(step);
        if (!isAwaited(call, state)) {
            return;
        }
        if (state.status() == RUNNING && call.attempt() == 1) {
            saga.set(step, from(state).withProblem(FIRST_INTERRUPTED).in(RUNNING));
        } else {
            saga.set(
                    step,
                    from(state)
                            .withProblem(Objects.requireNonNullElse(state.problem(), RETRY_INTERRUPTED))
                            .unsent());
        }
    }

    /** The attempt stays counted, because the call itself may be what crashes each process. */
    void lost(Step<T> step) {
        StepState state = saga.get(step);
        var compensation = state.round() > 0 ? step.compensation() : null;
        int attempts = compensation == null ? state.attempts() : state.compensations();
        Retries retries = compensation == null ? step.retries() : compensation.retries();
        if (attempts > EXTRA_ATTEMPTS
                && retries.delayAfter(attempts - EXTRA_ATTEMPTS).isEmpty()
                && !saga.isCommitted()) {
            if (compensation == null && saga.hasFailed()) {
                saga.set(step, TO_COMPENSATE);
            } else {
                saga.park(step, "its call was repeatedly lost with its process, and may be crashing it");
            }
        } else {
            saga.set(
                    step,
                    from(state)
                            .withProblem(Objects.requireNonNullElse(state.problem(), LOST))
                            .in(state.status()));
        }
    }

    /** The other system may still be working on such a call, so it is repeated before it is compensated. */
    static boolean repeatsInterruptedCall(StepState state) {
        String problem = state.problem();
        return state.isQueued()
                && (FIRST_INTERRUPTED.equals(problem) || RETRY_INTERRUPTED.equals(problem) || LOST.equals(problem));
    }

    private static boolean isAwaited(SagaCall call, StepState state) {
        int attempt = state.status() == RUNNING ? state.attempts() : state.compensations();
        return state.sent() && call.round() == state.round() && call.attempt() == attempt;
    }

    void sendQueuedCalls() {
        saga.steps().stream().filter(step -> saga.get(step).isQueued()).forEach(this::sendAgain);
    }

    void timerExpired(Step<T> step) {
        StepState state = saga.get(step);
        if (state.due() == null) {
            return;
        }
        if (step.flow().wakes() != null) {
            saga.occurredAt = state.due().isBefore(saga.now) ? state.due() : saga.now;
            saga.set(step, COMPLETED);
        } else if (!state.sent()) {
            sendAgain(step);
        } else if (state.status() == RUNNING) {
            retryOrGiveUp(step, step.name() + " timed out", true);
        } else {
            compensations.retryOrPark(step, "timed out", false);
        }
    }

    private void retryOrGiveUp(Step<T> step, String reason, boolean isTimeout) {
        StepState state = saga.get(step);
        Optional<Duration> delay = step.retries()
                .delayAfter(Math.max(1, state.attempts() - (FIRST_INTERRUPTED.equals(state.problem()) ? 1 : 0)));
        if (saga.isCommitted() && !mayContinue(step, isTimeout)) {
            saga.set(
                    step,
                    from(state)
                            .withProblem(reason)
                            .attemptAt(saga.now.plus(endlessDelay(step.retries(), state.attempts()))));
        } else if (delay.isPresent() && !saga.hasFailed()) {
            saga.set(step, from(state).attemptAt(saga.now.plus(delay.get())));
        } else {
            giveUp(step, reason, isTimeout);
        }
    }

    /** After the step's own retries, the delays are those of {@link Retries#DEFAULT}, and then one minute. */
    private static Duration endlessDelay(Retries own, int attempts) {
        return own.delayAfter(attempts)
                .or(() -> Retries.DEFAULT.delayAfter(attempts))
                .orElse(Duration.ofMinutes(1));
    }

    private static boolean mayContinue(Step<?> step, boolean isTimeout) {
        return step.flow().is(Trait.HAS_ALTERNATIVE)
                || (isTimeout && step.flow().onTimeout() != null);
    }

    /** Ends a step whose outcome is unknown. */
    private void giveUp(Step<T> step, String reason, boolean isTimeout) {
        var onTimeout = step.flow().onTimeout();
        if (mayContinue(step, isTimeout) && !saga.hasFailed()) {
            saga.attemptOrPark(step, () -> {
                if (onTimeout != null) {
                    new DataChanges<>(saga).timeout(step, onTimeout);
                }
                saga.set(step, TO_COMPENSATE);
            });
        } else if (saga.isCommitted()) {
            saga.park(step, reason);
        } else {
            saga.set(step, TO_COMPENSATE);
            compensations.fail(reason);
        }
    }

    void sendAgain(Step<T> step) {
        if (saga.get(step).status() == RUNNING) {
            progress.send(step);
        } else {
            compensations.send(step);
        }
    }
}
