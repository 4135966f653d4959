package dev.warren.messaging.consume;

import org.jetbrains.annotations.ApiStatus;

/** Commits a handler's changes without its inbox entry. The cause then counts as a failed attempt. */
@ApiStatus.Internal
public final class CommitAndFailException extends Exception {
    public CommitAndFailException(Exception cause) {
        super(cause.getMessage(), cause, false, false);
    }
}
