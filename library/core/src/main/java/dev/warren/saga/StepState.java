package dev.warren.saga;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Where one step of a saga instance stands.
 *
 * @param attempts how often the step's action was sent
 * @param succeeded whether its success is known
 * @param round how often its compensation was begun; a late success begins another round
 * @param compensations how often its compensation was sent in this round; for a step after the pivot, how often it was refused
 * @param sent whether an attempt is waiting for its answer; if not, {@code due} is the time of the next attempt
 * @param due when the current attempt times out or the next one begins; null if the step is not waiting, or if
 *     its call waits for a free place
 * @param reply the event or result that will complete the step; it arrived early, or its function has thrown
 * @param problem the reason of an early refusal, the last failure of the compensation, or the stack trace of a function
 * @param snapshots for Warren's own use
 * @since 0.1.0
 */
public record StepState(
        Status status,
        int attempts,
        boolean succeeded,
        int round,
        int compensations,
        boolean sent,
        @Nullable Instant due,
        @Nullable Object reply,
        @Nullable String problem,
        Snapshots snapshots) {

    /** The problems of a step whose call a shutdown has interrupted. The texts are stored. */
    static final String FIRST_INTERRUPTED = "the first call was interrupted by a shutdown";

    static final String RETRY_INTERRUPTED = "a retry was interrupted by a shutdown";

    static final String LOST = "a call was lost with its process";

    static final StepState PENDING = new StepState(Status.PENDING, 0, false, 0, 0, false, null, null, null);

    public StepState(
            Status status,
            int attempts,
            boolean succeeded,
            int round,
            int compensations,
            boolean sent,
            @Nullable Instant due,
            @Nullable Object reply,
            @Nullable String problem) {
        this(status, attempts, succeeded, round, compensations, sent, due, reply, problem, Snapshots.NONE);
    }

    /**
     * Earlier versions of the saga's data that a step still needs. Null stands for the current data.
     *
     * @param request from which every attempt of the open action or compensation is created
     * @param compensation from which the next compensation is created
     * @param beforeReply which still gives the sent request, if the step's own reply has changed what it would request
     * @hidden
     */
    public record Snapshots(
            @Nullable Object request,
            @Nullable Object compensation,
            @Nullable Object beforeReply) {

        public static final Snapshots NONE = new Snapshots(null, null, null);

        Snapshots withRequest(@Nullable Object data) {
            return data == null && request == null ? this : new Snapshots(data, compensation, beforeReply);
        }

        Snapshots withCompensation(@Nullable Object data) {
            return new Snapshots(request, data, beforeReply);
        }

        Snapshots withBeforeReply(Object data) {
            return new Snapshots(request, compensation, data);
        }
    }

    /** The names are stored. */
    public enum Status {
        PENDING,
        RUNNING,
        COMPLETED,
        SKIPPED,
        /** The step was refused, so there is nothing to undo. */
        FAILED,
        /** The step may have taken effect, and waits for the compensation of later steps. */
        TO_COMPENSATE,
        COMPENSATING,
        /** A function of the step has thrown, it was refused after the pivot, or its compensation has no retries left. */
        PARKED,
        COMPENSATED,
        /** The saga failed or gave the step up, and the step has no compensation. */
        NOT_COMPENSATED;

        /** Returns whether the saga is waiting in this step. */
        public boolean isWaiting() {
            return this == RUNNING || this == COMPENSATING || this == PARKED;
        }
    }

    /** Returns this state with another status and no timer. */
    StepState in(Status next) {
        Snapshots needed = next == Status.PENDING || next == Status.SKIPPED
                ? Snapshots.NONE
                : next.isWaiting() ? snapshots : snapshots.withRequest(null);
        return new StepState(next, attempts, succeeded, round, compensations, false, null, reply, problem, needed);
    }

    /** Returns whether the step's next attempt is a call that waits for a free place. */
    public boolean isQueued() {
        return !sent && due == null && (status == Status.RUNNING || status == Status.COMPENSATING);
    }

    /** Returns whether the step itself is parked, and not its compensation. */
    public boolean isParkedBeforeCompensation() {
        return status == Status.PARKED && round == 0;
    }

    /**
     * Returns the number of the step's current request: the round of a compensation, or else 0 or less.
     *
     * @hidden
     */
    public int request() {
        return round > 0 ? round : -compensations;
    }

    /**
     * Returns whether the step has failed, or is or was to be compensated.
     *
     * @hidden
     */
    public boolean isGivenUp() {
        return round > 0 || status == Status.FAILED || status == Status.TO_COMPENSATE;
    }

    /**
     * For a pivot: whether it may have taken effect, or the saga has passed it.
     *
     * @hidden
     */
    public boolean isBeyondReturn() {
        return !isGivenUp() && (attempts > 0 || status == Status.COMPLETED || status == Status.SKIPPED);
    }

    /** The other system may still be working on such a call, so it is repeated before it is compensated. */
    boolean repeatsInterruptedCall() {
        return isQueued()
                && (FIRST_INTERRUPTED.equals(problem) || RETRY_INTERRUPTED.equals(problem) || LOST.equals(problem));
    }

    boolean awaitsAnswer() {
        return status == Status.RUNNING || (isParkedBeforeCompensation() && attempts > 0);
    }

    boolean isBeingCompensated() {
        return status == Status.COMPENSATING || (status == Status.PARKED && round > 0);
    }

    /** The next attempt is a new request, because the participant would skip a repetition of the refused one. */
    StepState refusedOnceMore() {
        return new StepState(status, attempts, succeeded, round, compensations + 1, sent, due, reply, problem);
    }

    /** Returns whether it is parked by a refusal. The request that an operator sends after that has a snapshot. */
    boolean isRefusedAfterPivot() {
        return isParkedBeforeCompensation() && compensations > 0 && reply == null && snapshots.request() == null;
    }

    /** Returns whether the content of the step's request is fixed. */
    boolean hasBegun() {
        return (status == Status.RUNNING || attempts > 0 || succeeded) && !isRefusedAfterPivot();
    }

    StepState with(Snapshots next) {
        return new StepState(status, attempts, succeeded, round, compensations, sent, due, reply, problem, next);
    }

    /** For the head of a loop. */
    StepState inIteration(int number) {
        return new StepState(Status.COMPLETED, number, false, 0, 0, false, null, null, null);
    }

    /** Takes back an attempt whose call did not start. */
    StepState unsent() {
        return status == Status.RUNNING
                ? new StepState(
                        status, attempts - 1, succeeded, round, compensations, false, null, reply, problem, snapshots)
                : new StepState(
                        status, attempts, succeeded, round, compensations - 1, false, null, reply, problem, snapshots);
    }

    StepState withDue(Instant time) {
        return new StepState(status, attempts, succeeded, round, compensations, sent, time, reply, problem, snapshots);
    }

    StepState attemptAt(Instant time) {
        return new StepState(status, attempts, succeeded, round, compensations, false, time, reply, problem, snapshots);
    }

    /** Counts an attempt of the action or, while the step is being compensated, of the compensation. */
    StepState sentUntil(@Nullable Instant timeout) {
        return status == Status.RUNNING
                ? new StepState(
                        status, attempts + 1, succeeded, round, compensations, true, timeout, reply, problem, snapshots)
                : new StepState(
                        status,
                        attempts,
                        succeeded,
                        round,
                        compensations + 1,
                        true,
                        timeout,
                        reply,
                        problem,
                        snapshots);
    }

    StepState withSuccess() {
        return new StepState(status, attempts, true, round, compensations, sent, due, null, null, snapshots);
    }

    StepState nextRound() {
        return new StepState(
                Status.COMPENSATING,
                attempts,
                succeeded,
                round + 1,
                0,
                false,
                null,
                null,
                null,
                snapshots.withRequest(null));
    }

    StepState withReply(Object early) {
        return new StepState(status, attempts, succeeded, round, compensations, sent, due, early, null, snapshots);
    }

    StepState withoutReply() {
        return new StepState(status, attempts, succeeded, round, compensations, sent, due, null, null, snapshots);
    }

    StepState withProblem(@Nullable String text) {
        return new StepState(status, attempts, succeeded, round, compensations, sent, due, reply, text, snapshots);
    }

    StepState postponed(Duration by) {
        return due == null
                ? this
                : new StepState(
                        status,
                        attempts,
                        succeeded,
                        round,
                        compensations,
                        sent,
                        due.plus(by),
                        reply,
                        problem,
                        snapshots);
    }
}
