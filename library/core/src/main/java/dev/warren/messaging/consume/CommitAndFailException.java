package dev.warren.messaging.consume;

import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Failures;
import org.jetbrains.annotations.ApiStatus;

/** Commits a handler's changes with its inbox entry, and makes the message a dead letter that reports the cause. */
@ApiStatus.Internal
public final class CommitAndFailException extends NonRetryableException {
    public CommitAndFailException(Exception cause) {
        super(Failures.reason(cause) + ". A no-rollback rule has committed the listener's changes, so neither a retry"
                + " nor a redrive calls it again");
        initCause(cause);
    }
}
