package dev.warren.internal.decider;

import dev.warren.internal.events.Message;

/** A state that sets the ids and headers of the messages of the decision that produced it. */
public interface Envelopes {

    /** @param sequence of the message's event */
    Message address(long sequence, Message message);
}
