package dev.warren.messaging.outbox;

import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.events.Message;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.Connection;
import java.util.UUID;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The handler call during which an event is published. */
@ApiStatus.Internal
public interface Cause {

    UUID messageId();

    Delivery delivery();

    SpanContext trace();

    /** Returns null for a non-transactional handler. */
    @Nullable
    Connection transaction();

    /** Takes a message that was stored in {@link #transaction}, to relay it after the commit. */
    void stored(Message message);
}
