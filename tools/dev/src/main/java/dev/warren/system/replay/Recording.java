package dev.warren.system.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.edge.problem.Ids;
import dev.warren.internal.journal.JournalPosition;
import dev.warren.local.errors.LocalException;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.local.fixtures.Wire;
import dev.warren.messaging.Occurrence.Direction;
import dev.warren.system.load.Edge;
import dev.warren.system.topology.ApprovalAnswers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** What the journal holds of one order, each event once, in the order of publishing. */
public final class Recording {

    /** For a clock that runs behind that of whoever gave the order its id. */
    private static final Duration EARLIER = Duration.ofMinutes(5);

    /** Enough if the clocks agree. */
    private static final Duration JUST_BEFORE = Duration.ofSeconds(1);

    private static final int MILLIS_SHIFT = 16;

    private Recording() {}

    /**
     * Reads only where the order's events are. It reads the journal from the time of the order's id until it has the
     * first event and the approvers' answers, which can lack the attributes that order-service selects by. order-service
     * then locates the rest, however much later that is.
     *
     * @throws LocalException as {@link #of(UUID, ConnectionFactory, Duration)} does
     */
    public static List<FlowEvent> of(UUID order, ConnectionFactory broker, Edge orders, Duration limit)
            throws InterruptedException {
        var locator = new EventLocator(orders, order);
        var awaited = new HashSet<String>();
        for (JsonNode entry : locator.timeline()) {
            boolean isFirst = entry.path("direction").asText().equals(Direction.SAID.name())
                    && entry.path("sequence").asLong() == 1;
            if (isFirst || ApprovalAnswers.TYPES.contains(entry.path("type").asText())) {
                awaited.add(entry.path("id").asText());
            } else if (awaited.isEmpty()) {
                break;
            }
        }
        if (awaited.isEmpty()) {
            return of(order, broker, limit);
        }
        var journal = new JournalSource(broker, placed(order), limit);
        var found = new LinkedHashMap<String, Told>();
        Consumer<Told> add = told -> found.putIfAbsent(
                told.attribute("id").orElseGet(() -> UUID.randomUUID().toString()), told);
        Optional<JournalPosition> reached = journal.readUntil(placed(order).minus(JUST_BEFORE), (told, position) -> {
            if (told.isOfOrder(order.toString())) {
                add.accept(told);
            }
            return found.keySet().containsAll(awaited) && Ids.isId(position.id());
        });
        if (!found.keySet().containsAll(awaited)) {
            return of(order, broker, limit);
        }
        if (reached.isPresent()) {
            journal.at(locator.offsetsAfter(reached.get())).forEach(add);
        }
        return found.values().stream().map(Recording::line).toList();
    }

    /**
     * Reads the journal from the time of the order's id to its present end; blocks as long as that takes.
     *
     * @throws LocalException {@code ORDER_NOT_IN_JOURNAL}, or {@code JOURNAL_UNREADABLE} if it takes longer than {@code limit}
     */
    public static List<FlowEvent> of(UUID order, ConnectionFactory broker, Duration limit) throws InterruptedException {
        var events = new ArrayList<FlowEvent>();
        new JournalSource(broker, placed(order).minus(EARLIER), limit).each(told -> {
            if (told.isOfOrder(order.toString())) {
                events.add(line(told));
            }
        });
        if (events.isEmpty()) {
            throw new LocalException(
                    "ORDER_NOT_IN_JOURNAL",
                    ("the journal has no events of order %s. Check the id, and that the order is not"
                                    + " older than the journal's retention period.")
                            .formatted(order));
        }
        return events;
    }

    private static Instant placed(UUID order) {
        return Instant.ofEpochMilli(order.getMostSignificantBits() >>> MILLIS_SHIFT);
    }

    private static FlowEvent line(Told event) {
        Told json = event.inJson();
        return Wire.read(json.properties(), json.body());
    }
}
