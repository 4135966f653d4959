package dev.warren.internal.consume;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.events.Machine;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.Outgoing;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.ProblemLog;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases the held events that have nothing left to wait for, for example because their predecessor was erased. No
 * delivery would do that. Several instances may run it at once.
 */
public final class HeldEventSweep {
    private static final Logger log = LoggerFactory.getLogger(HeldEventSweep.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int PAGE = 200;

    /** A round ends after this many pages on which it has released nothing. The next one continues there. */
    private static final int FRUITLESS_PAGES = 10;

    /** Scalar subqueries, because the planner may answer an {@code exists} by reading the whole table. */
    private static final String NEXT_PAGE = """
        select message_id, waits_for, case when is_behind is null then properties end as properties,
               (select true from /*warren.*/inbox where message_id = held.waits_for::uuid) as is_handled
        from (select *, (select true from /*warren.*/held_events where message_id = page.waits_for) as is_behind
              from /*warren.*/held_events as page where message_id > ? order by message_id limit %s) as held
        order by message_id""".formatted(PAGE);

    private record Held(String waitsFor, BasicProperties properties, boolean isPredecessorHandled) {}

    private final Participant service;
    private final DataSource database;
    private final Outgoing relay;
    private final ProblemLog problems = new ProblemLog(log);
    private String after = "";

    public HeldEventSweep(Participant service, DataSource database, Outgoing relay) {
        this.service = service;
        this.database = database;
        this.relay = relay;
    }

    public void run(Machine machine, CountDownLatch stopping) throws InterruptedException {
        do {
            try {
                runOnce(machine.now());
                problems.ended("sweep", "Held events are checked again");
            } catch (SQLException | RuntimeException e) {
                problems.occurred(
                        "sweep",
                        ("Held events cannot be checked, which is retried: %s. They are kept; if this persists, fix"
                                        + " the cause")
                                .formatted(Failures.reason(e)));
            }
        } while (!machine.happens(stopping, INTERVAL));
    }

    public void runOnce(Instant now) throws SQLException {
        int fruitless = 0;
        do {
            var firstInLine = new ArrayList<Held>();
            List<String> page = Sql.select(
                    database,
                    NEXT_PAGE,
                    row -> {
                        byte[] properties = row.columns().getBytes("properties");
                        if (properties != null) {
                            firstInLine.add(new Held(
                                    row.text("waits_for"), WireProperties.read(properties), row.flag("is_handled")));
                        }
                        return row.text("message_id");
                    },
                    after);
            after = page.size() == PAGE ? page.getLast() : "";
            fruitless += !firstInLine.isEmpty() && release(firstInLine, now) ? 0 : 1;
        } while (!after.isEmpty() && fruitless < FRUITLESS_PAGES);
    }

    /** Returns whether it has released any. */
    private boolean release(List<Held> page, Instant now) throws SQLException {
        boolean hasReleased = false;
        var types = Sql.transact(database, Resequencer::types);
        for (Held held : page) {
            if (Recipient.isOfAnotherService(service, held.properties())) {
                continue;
            }
            var resequencer = new Resequencer(
                    service, Recipient.of(service, held.properties()).name());
            var since = resequencer.orderedTypes(types);
            var awaited = Resequencer.predecessor(held.properties(), since);
            boolean neverArrives = awaited.filter(it -> !Resequencer.mayStillArrive(it, held.properties(), since, now))
                    .isPresent();
            // The type of the event that it waits for may no longer be ordered.
            var recipient = Recipient.of(service, held.properties());
            boolean isAwaited = Predecessors.ofTypes(held.properties(), since.keySet())
                    .anyMatch(it -> recipient.inboxId(it.id()).toString().equals(held.waitsFor()));
            if (awaited.isPresent() && isAwaited && !neverArrives && !held.isPredecessorHandled()) {
                continue;
            }
            List<Message> released = Sql.transact(database, transaction -> {
                if (isAwaited
                        && !held.isPredecessorHandled()
                        && awaited.isPresent()
                        && resequencer.isStuck(transaction, awaited.get(), held.properties())) {
                    return List.<Message>of();
                }
                if (held.isPredecessorHandled()) {
                    // An erased event counts as skipped, so the events before it may be unfinished.
                    UUID skipped = Predecessors.awaited(recipient, held.properties(), UUID.fromString(held.waitsFor()));
                    new WaitingEvents(recipient).bypass(transaction, skipped, now);
                }
                var successors = resequencer.releaseBehind(transaction, List.of(held.waitsFor()));
                new Outbox().insert(transaction, successors, now);
                return successors;
            });
            if (!released.isEmpty()) {
                relay.send(released);
                hasReleased = true;
            }
        }
        return hasReleased;
    }
}
