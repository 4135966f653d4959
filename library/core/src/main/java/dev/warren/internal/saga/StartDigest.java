package dev.warren.internal.saga;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a repeated start of an instance from another process that has the same key. The text is stored.
 *
 * @param event the name of the starting event without its version; empty for a call of {@code startSaga}
 * @param content a hash of the data and the headers
 */
record StartDigest(String event, String content) {

    static StartDigest of(String event, String data, Map<String, String> headers) {
        byte[] content = (data + new TreeMap<>(headers)).getBytes(StandardCharsets.UTF_8);
        return new StartDigest(event, UUID.nameUUIDFromBytes(content).toString());
    }

    /** Two classes of starting events are meant to give different data, of which the first counts. */
    boolean contradicts(@Nullable String stored) {
        return stored != null
                && !stored.endsWith(content)
                && (stored.startsWith(" ") || stored.startsWith(event + " "));
    }

    String text() {
        return event + " " + content;
    }
}
