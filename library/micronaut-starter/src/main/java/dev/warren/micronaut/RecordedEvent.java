package dev.warren.micronaut;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event that the application published or scheduled while Warren was disabled; see {@link WarrenTester}. Immutable
 * if the event is.
 *
 * @param event the object that the application published
 * @param headers the application's headers, including those that {@code PublishInterceptor} beans added
 * @param due the time that was passed to {@link WarrenTemplate#publishAt}, or null if the event was not scheduled
 * @since 0.1.0
 */
public record RecordedEvent(
        Object event, Map<String, String> headers, @Nullable Instant due) {

    public RecordedEvent {
        headers = Map.copyOf(headers);
    }
}
