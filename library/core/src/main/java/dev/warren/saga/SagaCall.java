package dev.warren.saga;

import java.time.Instant;

/**
 * One attempt to perform an {@link Effect}, as a saga's decider requests it.
 *
 * @param round 0 for the step's action; from 1 for its compensation, see {@link StepState#round()}
 * @param attempt counts from 1 in each round
 * @param timeout when the saga stops waiting for this attempt
 * @since 0.1.0
 */
public record SagaCall(
        String key, String step, String effect, Object request, int round, int attempt, Instant timeout) {

    public boolean isCompensation() {
        return round > 0;
    }

    /** Returns the input which reports that the effect's handler returned. */
    public SagaInput succeeded(Object result) {
        return isCompensation()
                ? new SagaInput.CompensationSucceeded(key, step, round)
                : new SagaInput.CallSucceeded(key, step, result);
    }

    /**
     * Returns the input which reports that the effect's handler threw an exception.
     *
     * @param refused whether no retry can help and nothing happened
     */
    public SagaInput failed(String reason, boolean refused) {
        return isCompensation()
                ? new SagaInput.CompensationFailed(key, step, round, attempt, reason, refused)
                : new SagaInput.CallFailed(key, step, attempt, reason, refused);
    }

    /** Returns the input which reports a failure that must not be retried, although the call may have taken effect. */
    public SagaInput abandoned(String reason) {
        return isCompensation() ? failed(reason, true) : new SagaInput.CallAbandoned(key, step, attempt, reason);
    }
}
