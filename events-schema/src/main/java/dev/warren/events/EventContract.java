package dev.warren.events;

import dev.warren.messaging.requests.Request;

/**
 * Adapts the shop's request types to the messaging library. To use this class, add that library to your class path.
 *
 * @since 0.1.0
 */
public final class EventContract {

    private EventContract() {}

    /** Converts a request type to the form in which the messaging library sends and handles requests. */
    public static <Q, A> Request<Q, A> request(RequestType<Q, A> type) {
        return new Request<>(type.name(), type.question(), type.answer());
    }
}
