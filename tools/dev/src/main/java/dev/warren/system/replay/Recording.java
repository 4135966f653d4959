package dev.warren.system.replay;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.local.errors.LocalException;
import dev.warren.local.fixtures.FlowEvent;
import dev.warren.local.fixtures.Wire;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** What the journal holds of one order, each event once, in the order of publishing. */
public final class Recording {

    /** For a clock that runs behind that of whoever gave the order its id. */
    private static final Duration EARLIER = Duration.ofMinutes(5);

    private static final int MILLIS_SHIFT = 16;

    private Recording() {}

    /**
     * Reads the journal from the time of the order's id to its present end; blocks as long as that takes.
     *
     * @throws LocalException {@code ORDER_NOT_IN_JOURNAL}, or {@code JOURNAL_UNREADABLE} if it takes longer than {@code limit}
     */
    public static List<FlowEvent> of(UUID order, ConnectionFactory broker, Duration limit) throws InterruptedException {
        Instant placed = Instant.ofEpochMilli(order.getMostSignificantBits() >>> MILLIS_SHIFT);
        var events = new ArrayList<FlowEvent>();
        new JournalSource(broker, placed.minus(EARLIER), limit).each(told -> {
            if (told.isOfOrder(order.toString())) {
                Told json = told.inJson();
                events.add(Wire.read(json.properties(), json.body()));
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
}
