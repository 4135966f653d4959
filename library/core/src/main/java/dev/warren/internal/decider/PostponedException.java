package dev.warren.internal.decider;

import static org.apiguardian.api.API.Status.INTERNAL;

import org.apiguardian.api.API;

/** Another process must decide about this input. A message is delivered again later, and no attempt is counted. */
@API(status = INTERNAL)
public final class PostponedException extends IllegalStateException {

    public PostponedException(String reason) {
        super(reason);
    }
}
