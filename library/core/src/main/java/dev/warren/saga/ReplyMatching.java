package dev.warren.saga;

/**
 * States which replies decide a step that publishes a command; see {@link SagaDefinition#matchReplies}. A step that only
 * waits always takes any event with the instance's key.
 *
 * @since 0.1.0
 */
public enum ReplyMatching {

    /**
     * The default. Only a reply that names the step's command decides the step, and only one that names a compensation
     * confirms it. A reply that names no command becomes a dead letter while the step waits, and is ignored before.
     */
    BY_COMMAND,

    /**
     * Any event with the instance's key decides the step, including the final event of another saga, unless the handler
     * of another instance's command has published it. If the event arrives before the step, the command is not sent.
     */
    FINAL_EVENTS_BY_KEY
}
