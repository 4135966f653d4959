package dev.warren.system.replay;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.local.errors.LocalException;
import dev.warren.system.load.Edge;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Asks order-service, which has an order's timeline and an index of the journal, where the order's events are. */
record EventLocator(Edge orders, UUID order) {

    private static final int NOT_FOUND = 404;

    /** Returns the entries of the timeline, oldest first. There are none if the order is unknown or too old. */
    List<JsonNode> timeline() {
        var entries = new ArrayList<JsonNode>();
        String cursor = "";
        while (true) {
            JsonNode page = get("/orders/%s/events?limit=200%s".formatted(order, cursor));
            page.path("items").forEach(entries::add);
            if (!page.hasNonNull("nextCursor")) {
                return entries;
            }
            cursor = "&cursor=" + page.get("nextCursor").asText();
        }
    }

    /** Returns the offsets of the order's events that follow a position. */
    List<Long> offsetsAfter(JournalPosition start) {
        var offsets = new ArrayList<Long>();
        String position = start.offset() + "-" + start.id();
        for (boolean more = true; more; ) {
            // A full page ends with its last event, so its position is that event's.
            JsonNode page = get("/orders/events?limit=1&order=%s&after=%s".formatted(order, position));
            position = page.required("position").asText();
            more = page.required("more").asBoolean();
            if (!page.required("items").isEmpty()) {
                offsets.add(Long.parseLong(position.substring(0, position.indexOf('-'))));
            }
        }
        return offsets;
    }

    private JsonNode get(String path) {
        try {
            Edge.Answer answer = orders.get(path);
            return answer.status() == NOT_FOUND ? answer.body() : answer.expect(200);
        } catch (IOException | IllegalStateException e) {
            throw new LocalException(
                    "JOURNAL_UNREADABLE", "order-service cannot find the order's events in the journal: " + e, e);
        }
    }
}
