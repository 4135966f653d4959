package dev.warren.internal.handlers;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.events.PlainMessages;
import java.util.Optional;

/** Gives a framework's listener the properties that the public metadata of a message lacks. */
public final class CurrentMessage {
    static final ThreadLocal<Delivery> CURRENT = new ThreadLocal<>();

    private CurrentMessage() {}

    /** Returns empty unless this thread handles a message from a handler's own queues. */
    public static Optional<ForeignMessage> asSent() {
        return Optional.ofNullable(CURRENT.get()).map(it -> PlainMessages.asSent(it.properties(), it.body()));
    }
}
