package dev.warren.saga;

/**
 * What can happen to an instance of a saga. Tests pass these to a {@code Story}.
 *
 * @since 0.1.0
 */
public sealed interface SagaInput {

    /** Returns the key of the instance. */
    String key();

    /** Create it with {@link SagaDefinition#start}. */
    record Start(String key, Object data) implements SagaInput {}

    /** A reply has arrived. */
    record Received(String key, Object event) implements SagaInput {}

    /** An event has arrived that starts the instance unless it has started, and that also updates it or completes a step. */
    record StartedBy(String key, Object data, Object event) implements SagaInput {}

    /** A reply to the command of this step has arrived. Use it if several steps, items or iterations share its class. */
    record Answered(String key, String step, Object event) implements SagaInput {}

    /** The timer of a step has expired: a timeout, the delay before a retry, a sleep or a reminder. */
    record TimedOut(String key, String step) implements SagaInput {}

    /** @param result what the effect returned; it is ignored for an effect without a result */
    record CallSucceeded(String key, String step, Object result) implements SagaInput {}

    /** @param refused whether the call certainly had no effect; otherwise its outcome is unknown */
    record CallFailed(String key, String step, int attempt, String reason, boolean refused) implements SagaInput {}

    /** A call has failed in a way that must not be retried. Its outcome is unknown, so it is compensated. */
    record CallAbandoned(String key, String step, int attempt, String reason) implements SagaInput {}

    /** @param round see {@link StepState#round()} */
    record CompensationSucceeded(String key, String step, int round) implements SagaInput {}

    /** @param refused whether no retry can help */
    record CompensationFailed(String key, String step, int round, int attempt, String reason, boolean refused)
            implements SagaInput {}

    record Cancel(String key, String reason) implements SagaInput {}

    /** An operator sends a waiting step, or its compensation, again. */
    record Retry(String key, String step) implements SagaInput {}

    /** An operator continues without a parked step, or without one that waits from the pivot on. */
    record Skip(String key, String step) implements SagaInput {}

    /** An operator has undone a step by other means, or has made sure that an unanswered pivot has no effect. */
    record MarkCompensated(String key, String step) implements SagaInput {}

    /**
     * Continues an instance whose waiting step was {@linkplain SagaDefinition#removedStep removed}, or whose call has
     * waited for a free place.
     */
    record Resume(String key) implements SagaInput {}
}
