package dev.warren.saga;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * States which replies decide a step that publishes a command; see {@link SagaDefinition#matchReplies}. A step that only
 * waits always takes any event with the instance's key.
 *
 * @since 0.1.0
 */
@API(status = STABLE)
public enum ReplyMatching {

    /**
     * Only a reply that names the step's command decides the step, and only one that names a compensation confirms it.
     * Any other reply is ignored and shows in the instance's history, even if it arrives before the step.
     */
    BY_COMMAND,

    /**
     * Like the default, but the final event of a saga also decides the step if another saga with the same key has started
     * that saga.
     */
    FINAL_EVENTS_BY_KEY
}
