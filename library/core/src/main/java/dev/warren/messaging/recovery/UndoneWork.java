package dev.warren.messaging.recovery;

import java.util.LinkedHashMap;
import java.util.UUID;

/**
 * Recognizes the events that the service has published in transactions that a restore has undone. If it consumes such an
 * event, it must not get the old one, because the recovered handler publishes a new one. Not thread-safe.
 */
final class UndoneWork {

    /** An event follows its cause by the length of a backlog. */
    private static final int REMEMBERED = 100_000;

    /** For each recent missing event, the number of its subscribers that do not lack it. */
    private final LinkedHashMap<UUID, Integer> others = new LinkedHashMap<>();

    /** Call it once for each subscriber that lacks the event, in the journal's order. */
    void lacks(Candidate event, int subscribers) {
        others.put(event.id(), others.getOrDefault(event.id(), subscribers) - 1);
        if (others.size() > REMEMBERED) {
            others.pollFirstEntry();
        }
    }

    /** An event does not name the handler that published it, so all handlers must lack its cause. */
    boolean hasCaused(Candidate event) {
        return event.cause().map(others::get).filter(it -> it == 0).isPresent();
    }
}
