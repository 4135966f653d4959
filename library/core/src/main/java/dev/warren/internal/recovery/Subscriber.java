package dev.warren.internal.recovery;

import dev.warren.internal.consume.Recipient;
import java.util.Objects;

/** A handler, saga or decider as the consumer of one event type. */
public record Subscriber(Recipient recipient, String type, String queue) {

    public String handler() {
        return Objects.requireNonNullElse(recipient.name(), "");
    }
}
