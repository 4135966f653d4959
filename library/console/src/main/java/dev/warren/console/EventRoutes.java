package dev.warren.console;

import dev.warren.HeldEvents;
import dev.warren.ScheduledEvents;
import dev.warren.ScheduledEvents.Position;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/** The routes for delayed, recurring and held events. */
final class EventRoutes {

    static final Map<String, Call.Route> ALL = Map.of(
            "GET scheduled", EventRoutes::scheduled,
            "POST scheduled/{id}/cancel", EventRoutes::cancel,
            "GET held", EventRoutes::held,
            "POST held/{id}/skip", EventRoutes::skip);

    private static final int MOST_HELD = 100_000;

    private EventRoutes() {}

    private static Page<ScheduledEvents.Entry> scheduled(Call call) throws SQLException {
        Parameters given = call.parameters();
        int limit = given.limit();
        var kind = given.constant("kind", ScheduledEvents.Kind.class).orElse(ScheduledEvents.Kind.DELAYED);
        var after = given.parsed("cursor", "the nextCursor of a page", cursor -> {
            String[] parts = cursor.split(" ", 2);
            return new Position(Instant.parse(parts[0]), UUID.fromString(parts[1]));
        });
        var rows = call.operations().scheduledEvents().list(kind, after.orElse(Position.START), limit + 1);
        return Page.of(rows, limit, last -> last.position().time() + " " + last.id());
    }

    private static Object cancel(Call call) throws SQLException {
        UUID id = call.id();
        ScheduledEvents events = call.operations().scheduledEvents();
        if (!call.operations().log().record("CANCELLED", "event " + id, call.actor(), it -> events.cancel(it, id))) {
            throw Problem.notFound("There is no delayed event %s. It may have been published".formatted(id));
        }
        return Call.DONE;
    }

    private static Page<HeldEvents.Awaited> held(Call call) throws SQLException {
        int limit = call.parameters().limit();
        int offset = call.parameters().between("cursor", 0, MOST_HELD).orElse(0);
        var rows = call.warren().heldEvents().awaited(offset + limit + 1);
        return Page.of(rows.stream().skip(offset).toList(), limit, last -> offset + limit);
    }

    /** Skipping an event that nothing waits for would make the service ignore it when it arrives. */
    private static Object skip(Call call) throws SQLException {
        UUID id = call.id();
        HeldEvents events = call.warren().heldEvents();
        if (events.awaited(Integer.MAX_VALUE).stream()
                .noneMatch(it -> it.event().equals(id))) {
            throw Problem.notFound("No event is waiting for %s. It may have arrived".formatted(id));
        }
        call.operations().log().record("SKIPPED", "event " + id, call.actor());
        events.skip(id);
        return Call.DONE;
    }
}
