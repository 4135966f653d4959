package dev.warren.saga;

/**
 * Where an instance of a saga stands as a whole. The names are stored.
 *
 * @since 0.1.0
 */
public enum SagaStatus {
    /**
     * A reply or a cancellation has arrived before the start, and is kept for it. Many such instances usually mean that
     * an event's subject is not the saga's key; see {@link SagaDefinition#correlate}.
     */
    NOT_STARTED,
    RUNNING,
    /** A step failed or the instance was cancelled, and compensations are in progress. */
    COMPENSATING,
    /**
     * A function of the definition has thrown, a compensation keeps failing, or a step from the pivot on is refused or
     * gets no answer. An operator has to act, unless that step is still answered.
     */
    PARKED,
    COMPLETED,
    /** Every step that may have taken effect was compensated. A late success returns it to {@link #COMPENSATING}. */
    COMPENSATED;

    /** Returns whether the instance has started and has not ended. */
    public boolean isActive() {
        return this == RUNNING || this == COMPENSATING || this == PARKED;
    }
}
