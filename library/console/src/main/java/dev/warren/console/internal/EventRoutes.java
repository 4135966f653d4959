package dev.warren.console.internal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.HeldEvents;
import dev.warren.console.internal.Call.Route;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.deadletters.DisplayedBody;
import dev.warren.internal.runtime.StoredMessages;
import dev.warren.internal.runtime.WaitingMessage;
import dev.warren.internal.spi.OperatorLog;
import dev.warren.internal.spi.ScheduledEvents;
import dev.warren.internal.spi.ScheduledEvents.Position;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The routes for the messages in the outbox, and for held events. */
final class EventRoutes {

    static final List<Route> ALL = List.of(
            new Route("GET scheduled", EventRoutes::scheduled, "kind", "cursor", "limit"),
            new Route("GET scheduled/{id}", call -> find(call, false)),
            new Route("POST scheduled/{id}/cancel", EventRoutes::cancel),
            new Route("POST scheduled/{id}/send", EventRoutes::sendNow),
            new Route("POST scheduled/{id}/retry", EventRoutes::retryNow),
            new Route("GET held", EventRoutes::held, "cursor", "limit"),
            new Route("GET held/{id}", call -> find(call, true)),
            new Route("POST held/{id}/skip", EventRoutes::skip));

    private static final int MOST_HELD = 100_000;
    private static final String NO_DELAYED_EVENT = "There is no delayed event %s. It may have been published";
    private static final String NO_RETRY = "There is no waiting retry %s. It may have started";

    private record Scheduled(
            @JsonUnwrapped ScheduledEvents.Entry entry,
            @Nullable String subject) {}

    /** @param event the missing one, for which the message waits */
    private record Held(
            @Nullable UUID event,
            Instant since,
            @JsonUnwrapped WaitingMessage message) {}

    private record MessageView(
            @JsonUnwrapped WaitingMessage message,
            @Nullable String contentType,
            Map<String, String> headers,
            @Nullable String body,
            @Nullable String bodyBase64,
            long bodySize,
            boolean truncated) {}

    private EventRoutes() {}

    private static MessageView find(Call call, boolean isHeld) throws SQLException {
        WaitingMessage.Whole it = messages(call)
                .find(call.id(), isHeld)
                .orElseThrow(() -> Problem.notFound(
                        "Message %s is not waiting. It may have been sent or cancelled".formatted(call.id())));
        var headers = new TreeMap<String, String>();
        Headers.of(it.properties()).forEach((name, value) -> headers.put(name, String.valueOf(value)));
        var body = DisplayedBody.of(it.properties(), it.body(), it.bodySize());
        return new MessageView(
                it.summary(),
                it.properties().getContentType(),
                headers,
                body.text(),
                body.base64(),
                body.size(),
                body.truncated());
    }

    private static StoredMessages messages(Call call) {
        return call.operations().search().messages();
    }

    private static Page<Scheduled> scheduled(Call call) throws SQLException {
        Parameters given = call.parameters();
        int limit = given.limit();
        var kind = given.constant("kind", ScheduledEvents.Kind.class).orElse(ScheduledEvents.Kind.DELAYED);
        var after = given.parsed("cursor", "the nextCursor of a page", cursor -> {
            String[] parts = cursor.split(" ", 2);
            return new Position(Instant.parse(parts[0]), UUID.fromString(parts[1]));
        });
        var rows = events(call).list(kind, after.orElse(Position.START), limit + 1);
        var subjects = new HashMap<UUID, @Nullable String>();
        messages(call)
                .inOutbox(rows.stream().map(ScheduledEvents.Entry::id).toList())
                .forEach(it -> subjects.put(it.id(), it.subject()));
        return Page.of(
                rows.stream()
                        .map(it -> new Scheduled(it, subjects.get(it.id())))
                        .toList(),
                limit,
                last -> last.entry().position().time() + " " + last.entry().id());
    }

    private static Object cancel(Call call) throws SQLException {
        return change(call, "CANCELLED", it -> events(call).cancel(it, call.id()), NO_DELAYED_EVENT);
    }

    private static Object sendNow(Call call) throws SQLException {
        return change(call, "SENT_EARLY", it -> events(call).sendNow(it, call.id()), NO_DELAYED_EVENT);
    }

    private static Object retryNow(Call call) throws SQLException {
        return change(call, "RETRIED", it -> events(call).retryNow(it, call.id()), NO_RETRY);
    }

    private static Object change(Call call, String action, Sql.Work<Boolean> change, String absent)
            throws SQLException {
        OperatorLog log = call.operations().log();
        List<WaitingMessage> found = messages(call).inOutbox(List.of(call.id()));
        if (found.isEmpty() || !log.record(action, log.target(found.getFirst()), call.actor(), change)) {
            throw Problem.notFound(absent.formatted(call.id()));
        }
        return Call.DONE;
    }

    private static ScheduledEvents events(Call call) {
        return call.operations().scheduledEvents();
    }

    private static Page<Held> held(Call call) throws SQLException {
        int limit = call.parameters().limit();
        int offset = call.parameters().between("cursor", 0, MOST_HELD).orElse(0);
        var rows = messages(call).firstInLine(offset, limit + 1).stream()
                .map(it -> new Held(it.waitsFor(), it.time(), it))
                .toList();
        return Page.of(rows, limit, last -> offset + limit);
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
