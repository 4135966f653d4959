package dev.warren.messaging.batch;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.retry.FailedMessages.Failure;
import java.util.UUID;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A saga's delivery, which its consumer acknowledges or retries. Only the first call of {@link #finish} or {@link #fail} counts.
 *
 * @deprecated All deliveries take one path now.
 */
@Deprecated
@API(status = INTERNAL)
public interface Routed {

    /** An event with the name of its handler. */
    record Event(String handler, Object event) {}

    String handler();

    UUID inboxId();

    void finish();

    /** @param cause null if nothing was thrown */
    void fail(Failure failure, @Nullable Throwable cause);
}
