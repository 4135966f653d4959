package dev.warren.internal.consume;

import dev.warren.internal.connections.Failures;
import dev.warren.messaging.NonRetryableException;

/** Commits a handler's changes with its inbox entry, and makes the message a dead letter that reports the cause. */
public final class CommitAndFailException extends NonRetryableException {
    public CommitAndFailException(Exception cause) {
        super(Failures.reason(cause) + ". A no-rollback rule has committed the listener's changes, so neither a retry"
                + " nor a redrive calls it again");
        initCause(cause);
    }
}
