package dev.warren.internal.saga;

import dev.warren.saga.SagaInput;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What an instance remembers of its start, for {@link RepeatedStarts}. The text is stored.
 *
 * @param event the name of the starting event without its version; empty for a call of {@code startSaga}
 * @param content a hash of the data and the headers
 */
record StartDigest(String event, String content) {

    /** Returns null for an event that also updates the instance or completes a step, because several may arrive. */
    static @Nullable String textOf(StepsProgram<?> program, StepsInput.Start start) {
        return start.start() instanceof SagaInput.Start it
                ? eventOf(program, start) + " " + hash(program.data().toJson(it.data()), start.headers())
                : null;
    }

    static StartDigest parse(String text) {
        int space = text.lastIndexOf(' ');
        return new StartDigest(text.substring(0, space), text.substring(space + 1));
    }

    static String eventOf(StepsProgram<?> program, StepsInput.Start start) {
        Class<?> type = start.event();
        return type == null ? "" : SagaEventTypes.withoutVersion(program.eventName(type));
    }

    /** Two classes of starting events are meant to give different data, of which the first counts. */
    boolean isComparableTo(String otherEvent) {
        return event.isEmpty() || otherEvent.isEmpty() || event.equals(otherEvent);
    }

    boolean covers(String data, Map<String, String> headers) {
        return content.equals(hash(data, headers));
    }

    private static String hash(String data, Map<String, String> headers) {
        return UUID.nameUUIDFromBytes((data + new TreeMap<>(headers)).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
