package dev.warren.internal.decider;

/** Another process must decide about this input. A message is delivered again later, and no attempt is counted. */
public final class PostponedException extends IllegalStateException {

    public PostponedException(String reason) {
        super(reason);
    }
}
