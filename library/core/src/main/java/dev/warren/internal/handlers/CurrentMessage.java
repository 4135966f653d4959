package dev.warren.internal.handlers;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.events.PlainMessages;
import java.util.Optional;

/** Gives a framework's listener the properties that the public metadata of a message lacks. */
public final class CurrentMessage {
    private static final ScopedValue<Delivery> CURRENT = ScopedValue.newInstance();

    private CurrentMessage() {}

    static void during(Delivery delivery, HandlerDefinition.Body handler, Invocation invocation) throws Exception {
        ScopedValue.where(CURRENT, delivery).call(() -> {
            handler.call(invocation);
            return null;
        });
    }

    /** Returns empty unless this thread handles a message from a handler's own queues. */
    public static Optional<ForeignMessage> asSent() {
        if (!CURRENT.isBound()) {
            return Optional.empty();
        }
        Delivery delivery = CURRENT.get();
        return Optional.ofNullable(PlainMessages.asSent(delivery.properties(), delivery.body()));
    }
}
