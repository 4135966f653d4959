package dev.warren.messaging.batch;

import org.jetbrains.annotations.ApiStatus;

/** Another process must decide about this input. A message is delivered again later, and no attempt is counted. */
@ApiStatus.Internal
public final class PostponedException extends IllegalStateException {

    public PostponedException(String reason) {
        super(reason);
    }
}
