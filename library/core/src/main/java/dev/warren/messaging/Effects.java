package dev.warren.messaging;

import java.util.Optional;

/**
 * Performs the effects that a {@link Decider} requests: calls to systems outside the service's database, such as a
 * payment provider. Effects run concurrently, so implementations must be thread-safe.
 *
 * @since 0.1.0
 */
public interface Effects<I, F> {

    /**
     * Performs one effect on a virtual thread, after the decision that requested it is committed. It may block, but
     * must apply a timeout to its calls.
     *
     * <p>The same effect can be requested again after a crash or an unknown outcome, so include an idempotency key in
     * it. If this method throws an exception, Warren logs it and the decider receives no input. The decider then
     * requests the effect again when the deadline of the waiting state expires.
     *
     * @return the result, which is passed to the decider as an input; return a result also if the outcome is unknown
     */
    I perform(F effect);

    /**
     * Estimates the memory that an effect holds, in bytes. Implement it if effects can be so large that
     * {@code messaging.effect-backlog} of them might not fit into the heap. The service stops consuming while its
     * running and queued effects hold a sixteenth of the heap. The default returns 0.
     */
    default long bytes(F effect) {
        return 0;
    }

    /**
     * Returns a short name for the system that is called, for logs, metrics and health. The default is {@code outside}.
     */
    default String dependency() {
        return "outside";
    }

    /**
     * Returns why the dependency cannot be called, if the cause is known and an operator has to fix it. The text
     * appears in health and in the log. The default is empty.
     */
    default Optional<String> unavailableReason() {
        return Optional.empty();
    }

    /**
     * Returns the metric label that classifies a result. Use a small, fixed set of values. The default is
     * {@code unknown} for an {@linkplain #isOutage outage} and {@code answered} otherwise.
     */
    default String outcome(I result) {
        return isOutage(result) ? "unknown" : "answered";
    }

    /**
     * Returns whether a result means that the dependency is unavailable, as opposed to a business result such as a
     * declined payment. The default is false.
     *
     * <p>When at least 80% of the recent calls are outages, a circuit breaker opens and the service stops consuming
     * messages. It makes one trial call per {@code messaging.probe-interval} (default 2 seconds), and resumes when that
     * call is not an outage.
     */
    default boolean isOutage(I result) {
        return false;
    }
}
