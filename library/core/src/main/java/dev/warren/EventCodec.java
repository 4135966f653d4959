package dev.warren;

import java.io.IOException;

/**
 * Converts events to JSON and back, for applications that do not use Jackson 2. Pass it to {@link WarrenBuilder#codec}.
 * Implementations must be thread-safe.
 *
 * @since 0.1.0
 */
public interface EventCodec {

    /** Returns the event as JSON in UTF-8. An exception fails the call that publishes the event. */
    byte[] write(Object event) throws IOException;

    /** Reads an event. An exception makes the message a dead letter immediately, with its text as the reason. */
    <T> T read(byte[] json, Class<T> type) throws IOException;
}
