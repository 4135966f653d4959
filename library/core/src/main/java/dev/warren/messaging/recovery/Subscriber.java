package dev.warren.messaging.recovery;

import dev.warren.messaging.inbox.Recipient;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/** A handler, saga or decider as the consumer of one event type. */
@ApiStatus.Internal
public record Subscriber(Recipient recipient, String type, String queue) {

    public String handler() {
        return Objects.requireNonNullElse(recipient.name(), "");
    }
}
