package dev.warren.internal.publish;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.events.Message;
import io.opentelemetry.api.trace.SpanContext;
import java.sql.Connection;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The handler call during which an event is published. */
public interface Causation {

    UUID messageId();

    Delivery delivery();

    SpanContext trace();

    /** Returns null for a non-transactional handler. */
    @Nullable
    Connection transaction();

    /** Takes a message that was stored in {@link #transaction}, to relay it after the commit. */
    void stored(Message message);
}
