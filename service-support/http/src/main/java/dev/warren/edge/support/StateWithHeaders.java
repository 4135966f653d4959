package dev.warren.edge.support;

import dev.warren.internal.decider.Envelopes;
import dev.warren.internal.events.Message;
import java.util.Map;

/** A state of a decider that adds headers to the events of the decision that produced it. */
public interface StateWithHeaders extends Envelopes {

    Map<String, String> headers(String eventType);

    @Override
    default Message address(long sequence, Message message) {
        Map<String, String> headers = headers(message.properties().getType());
        return headers.isEmpty() ? message : message.withHeaders(headers);
    }
}
