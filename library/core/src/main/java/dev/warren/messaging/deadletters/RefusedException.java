package dev.warren.messaging.deadletters;

/**
 * Signals that an action on a dead letter or a bulk redrive was refused. Nothing was changed. {@link #reason()}
 * identifies the cause.
 *
 * @since 0.1.0
 */
public final class RefusedException extends RuntimeException {

    /** Why an action was refused. */
    public enum Reason {
        NO_SUCH_DEAD_LETTER,
        NO_SUCH_REDRIVE,
        /** The dead letter was already redriven, handled or discarded. */
        NOT_PARKED,
        /** The dead letter has changed since the caller read it. Read it again and repeat the edit. */
        CHANGED_MEANWHILE,
        /**
         * The message is older than the inbox's retention period, so a duplicate would not be detected. Check that it
         * was not already handled, then redrive it with {@code force}.
         */
        OLDER_THAN_INBOX,
        /**
         * The body was too large and only its first part was stored. Supply a complete body, or discard the message.
         */
        INCOMPLETE,
        /** After the edit, the message id and body would be the same as those of another dead letter. */
        ALIKE,
        /** The edited message could not be read by any service, for example because its body is not JSON. */
        INVALID_EDIT,
        /**
         * The handler has already handled or skipped a message with this id, so it would not be called. Discard the
         * dead letter, or give it a new message id.
         */
        DUPLICATE_ID,
        /** Another bulk redrive is running. Wait until it ends, or stop it. */
        REDRIVE_RUNNING
    }

    private final Reason reason;

    public RefusedException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
