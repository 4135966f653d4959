package dev.warren.conformance;

/**
 * What affects the fate of a message. {@link Decisions} must decide each pair, {@link FeatureScenario} must use each
 * feature, and {@link Evidence} must show that it has acted.
 */
enum Feature {
    // How an event is published.
    ORDERED,
    DELAYED,
    RECURRING,
    /** {@code publishes(event, to -> to.exchange(…))}. */
    DESTINATION,
    PUBLISH_INTERCEPTOR,
    /** {@code @Event(journal = false)}. */
    UNJOURNALLED_TYPE,

    // How it arrives.
    SOURCE_QUEUE,
    SOURCE_EXCHANGE,
    /** {@code HandlerBuilder.queues}. */
    LISTENER_QUEUE,
    ALIAS,
    UPCAST,
    CATCH_UP,

    // What consumes it.
    NAMED_HANDLER,
    NON_TRANSACTIONAL,
    CONCURRENCY,
    BATCH,
    RATE_LIMIT,
    CIRCUIT_BREAKER,
    CONSUME_INTERCEPTOR,
    RETRIES,
    SAGA,
    /** A {@code DeciderDefinition}. */
    STORED_DECIDER,
    /** A decider with its own table. */
    DECIDER,

    // The service as a whole.
    ERASURE,
    JOURNAL_OFF,
    SEPARATE_SCHEMA,
    SEVERAL_INSTANCES,
    /** A further instance has another handler, and none for the parcels. */
    DIFFERENT_HANDLERS,
    /** A release adds an ordered handler, an old instance restarts, and the release is rolled back. */
    ROLLING_RELEASE,
    /** The recovery of events that the service's queues have lost. */
    RECOVERY,
    /** The recovery of events whose effects a restore has undone. */
    DATABASE_RESTORE,

    // The actions of an operator.
    PAUSE,
    RETRY_NOW,
    FORECAST,
    EDIT,
    REDRIVE,
    BULK_REDRIVE,
    DISCARD,
    RESTORE_DISCARDED,
    SKIP_AWAITED,
    CANCEL_DELAYED,
    DISMISS_GAP,
    SAGA_RETRY,
    SAGA_SKIP,
    SAGA_CANCEL,
    SAGA_MARK_COMPENSATED
}
