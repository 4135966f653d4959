package dev.warren.internal.consume;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** Commits a handler's changes without its inbox entry. The cause then counts as a failed attempt. */
@API(status = INTERNAL)
public final class CommitAndFailException extends Exception {
    public CommitAndFailException(Exception cause) {
        super(cause.getMessage(), cause, false, false);
    }
}
