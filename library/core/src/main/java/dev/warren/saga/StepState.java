package dev.warren.saga;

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
 * @param snapshots the earlier versions of the data that the step still needs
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

    /** The state of a step that has not begun. */
    public static final StepState PENDING =
            new StepState(Status.PENDING, 0, false, 0, 0, false, null, null, null, Snapshots.NONE);

    /**
     * Earlier versions of the saga's data that a step still needs. Null stands for the current data.
     *
     * @param request from which every attempt of the open action or compensation is created
     * @param compensation from which the next compensation is created
     * @param beforeReply which still gives the sent request, if the step's own reply has changed what it would request
     */
    public record Snapshots(
            @Nullable Object request,
            @Nullable Object compensation,
            @Nullable Object beforeReply) {

        public static final Snapshots NONE = new Snapshots(null, null, null);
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

    /** Returns whether the step's next attempt is a call that waits for a free place. */
    public boolean isQueued() {
        return !sent && due == null && (status == Status.RUNNING || status == Status.COMPENSATING);
    }

    /** Returns whether the step itself is parked, and not its compensation. */
    public boolean isParkedBeforeCompensation() {
        return status == Status.PARKED && round == 0;
    }

    /** Returns the number of the step's current request: the round of a compensation, or else 0 or less. */
    public int request() {
        return round > 0 ? round : -compensations;
    }

    /** Returns whether the step has failed, or is or was to be compensated. */
    public boolean isGivenUp() {
        return round > 0 || status == Status.FAILED || status == Status.TO_COMPENSATE;
    }

    /** For a pivot: whether it may have taken effect, or the saga has passed it. */
    public boolean isBeyondReturn() {
        return !isGivenUp() && (attempts > 0 || status == Status.COMPLETED || status == Status.SKIPPED);
    }

    public boolean awaitsAnswer() {
        return status == Status.RUNNING || (isParkedBeforeCompensation() && attempts > 0);
    }

    public boolean isBeingCompensated() {
        return status == Status.COMPENSATING || (status == Status.PARKED && round > 0);
    }

    /** Returns whether it is parked by a refusal. The request that an operator sends after that has a snapshot. */
    public boolean isRefusedAfterPivot() {
        return isParkedBeforeCompensation() && compensations > 0 && reply == null && snapshots.request() == null;
    }

    /** Returns whether the content of the step's request is fixed. */
    public boolean hasBegun() {
        return (status == Status.RUNNING || attempts > 0 || succeeded) && !isRefusedAfterPivot();
    }
}
