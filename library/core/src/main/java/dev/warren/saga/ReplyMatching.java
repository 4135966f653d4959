package dev.warren.saga;

/**
 * States which replies decide a step that publishes a command; see {@link SagaDefinition#matchReplies}. A step that only
 * waits always takes any event with the instance's key.
 *
 * <p>A class that several steps, items or iterations share is always matched by command. The handler of one instance's
 * command cannot answer another instance by publishing, as when a cancellation frees a room for the next guest. Store
 * the id of that instance's command, and answer it with {@code reply}.
 *
 * <p>A message names a command in the header {@code cloudEvents:causationid}, or else in {@code correlation_id}. The
 * final event of a saga also names the command that started it, in the header {@code warren-answers}. Without the
 * header {@code warren-cause-key}, a reply for the wrong instance shows only in that instance's history, and does not
 * become a dead letter.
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
     * A saga that ends as soon as it starts counts as the handler of its starting command.
     */
    FINAL_EVENTS_BY_KEY
}
