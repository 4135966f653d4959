package dev.warren.messaging.batch;

import dev.warren.messaging.events.Message;
import org.jetbrains.annotations.ApiStatus;

/** A state that sets the ids and headers of the messages of the decision that produced it. */
@ApiStatus.Internal
public interface Envelopes {

    /** @param sequence of the message's event */
    Message address(long sequence, Message message);
}
