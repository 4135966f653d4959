package dev.warren.internal.decider;

import dev.warren.internal.publish.Outbox.Backlog;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a service was at one moment, and what that means in words. Immutable.
 *
 * @param database why nothing can be committed, or null
 * @param listening why the queue is not consumed, or null
 * @param blocked whether the broker takes no messages, by an alarm of its own
 * @param congestion why what the effects call keeps messages waiting, or null
 * @param capacity messages in the outbox beyond which commands are refused
 */
public record ServiceStatus(
        @Nullable String database,
        @Nullable String listening,
        boolean blocked,
        boolean publishing,
        @Nullable String congestion,
        Backlog outbox,
        int capacity) {

    /** Returns each part by name. Any value other than {@code up} and {@code yes} describes a problem. */
    public Map<String, Object> describe() {
        var words = new LinkedHashMap<String, Object>();
        words.put("database", database == null ? "up" : database);
        words.put("broker", broker());
        words.put("publishing", publishing);
        words.put("consuming", consuming());
        words.put("outboxPending", outbox.messages());
        words.put("outbox", waiting());
        return words;
    }

    private String broker() {
        if (listening != null) {
            return listening;
        }
        return blocked ? "blocked: the broker has a memory or disk alarm and does not accept messages" : "up";
    }

    private String consuming() {
        if (listening != null) {
            return "no: " + listening;
        }
        if (database != null) {
            return "paused: " + database;
        }
        return congestion == null ? "yes" : "paused: " + congestion;
    }

    private String waiting() {
        if (outbox.messages() == 0) {
            return publishing ? "empty" : "empty, but publishing is unavailable";
        }
        if (outbox.messages() >= capacity) {
            return "full: %s pending, oldest from %s; commands are rejected"
                    .formatted(outbox.messages(), outbox.oldest());
        }
        return "%s: %s pending, oldest from %s"
                .formatted(publishing ? "publishing" : "growing", outbox.messages(), outbox.oldest());
    }
}
