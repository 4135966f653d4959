package dev.warren.internal.saga;

import dev.warren.saga.StepState;
import dev.warren.saga.StepState.Snapshots;
import dev.warren.saga.StepState.Status;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Builds the next {@link StepState} of a step. Each method changes and returns this object. Not thread-safe. */
final class StepChange {

    private Status status;
    private int attempts;
    private boolean succeeded;
    private int round;
    private int compensations;
    private boolean sent;
    private @Nullable Instant due;
    private @Nullable Object reply;
    private @Nullable String problem;
    private Snapshots snapshots;

    private StepChange(StepState state) {
        status = state.status();
        attempts = state.attempts();
        succeeded = state.succeeded();
        round = state.round();
        compensations = state.compensations();
        sent = state.sent();
        due = state.due();
        reply = state.reply();
        problem = state.problem();
        snapshots = state.snapshots();
    }

    static StepChange from(StepState state) {
        return new StepChange(state);
    }

    /** Returns a state that has only a status and a count, as the head of a loop does. */
    static StepState counted(Status status, int attempts) {
        return new StepState(status, attempts, false, 0, 0, false, null, null, null, Snapshots.NONE);
    }

    /** Sets the status, and stops the timer. */
    StepChange in(Status next) {
        status = next;
        sent = false;
        due = null;
        if (next == Status.PENDING || next == Status.SKIPPED) {
            return with(Snapshots.NONE);
        }
        return next.isWaiting() ? this : withRequestData(null);
    }

    /**
     * The next attempt is a new request from the current data, because the participant would skip a repetition of the
     * refused one.
     */
    StepChange refusedOnceMore() {
        compensations++;
        return with(Snapshots.NONE);
    }

    /** Counts an attempt of the action or, while the step is being compensated, of the compensation. */
    StepChange sentUntil(@Nullable Instant timeout) {
        sent = true;
        return count(1).withDue(timeout);
    }

    /** Takes back an attempt whose call did not start. */
    StepChange unsent() {
        return count(-1).attemptAt(null);
    }

    private StepChange count(int more) {
        if (status == Status.RUNNING) {
            attempts += more;
        } else {
            compensations += more;
        }
        return this;
    }

    StepChange attemptAt(@Nullable Instant time) {
        sent = false;
        return withDue(time);
    }

    StepChange withDue(@Nullable Instant time) {
        due = time;
        return this;
    }

    StepChange nextRound() {
        round++;
        compensations = 0;
        return in(Status.COMPENSATING).withReply(null).withRequestData(null);
    }

    StepChange withSuccess() {
        succeeded = true;
        return withReply(null);
    }

    /** Also clears the problem, which can be that of an early refusal. */
    StepChange withReply(@Nullable Object early) {
        reply = early;
        return withProblem(null);
    }

    StepChange withProblem(@Nullable String text) {
        problem = text;
        return this;
    }

    StepChange withRequestData(@Nullable Object data) {
        return data == null && snapshots.request() == null
                ? this
                : with(new Snapshots(data, snapshots.compensation(), snapshots.beforeReply()));
    }

    StepChange withCompensationData(@Nullable Object data) {
        return with(new Snapshots(snapshots.request(), data, snapshots.beforeReply()));
    }

    StepChange withDataBeforeReply(Object data) {
        return with(new Snapshots(snapshots.request(), snapshots.compensation(), data));
    }

    StepChange with(Snapshots next) {
        snapshots = next;
        return this;
    }

    StepState build() {
        return new StepState(status, attempts, succeeded, round, compensations, sent, due, reply, problem, snapshots);
    }
}
