package dev.warren.messaging.batch;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.retry.FailedMessages.Failure;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A delivery from the queue of a named handler that is decided in a batch, as those of sagas are. Its consumer, and not
 * the batch loop, acknowledges it and stores its retry or dead letter. Only the first call of {@link #finish} or
 * {@link #fail} counts, and neither blocks.
 */
@API(status = INTERNAL)
public interface Routed {

    /** What {@link Decider#toInput} receives for such a delivery. */
    record Event(String handler, Object event) {}

    String handler();

    UUID inboxId();

    void finish();

    /** @param cause null if nothing was thrown */
    void fail(Failure failure, @Nullable Throwable cause);
}
