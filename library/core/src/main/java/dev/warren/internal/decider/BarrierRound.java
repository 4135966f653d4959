package dev.warren.internal.decider;

import dev.warren.internal.events.Machine;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.publish.OutboxTable;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * One wait for the messages that have reached the queues of a saga or decider. For one thread, except for
 * {@link #unfinished}.
 *
 * <p>An acknowledged message may only have been copied to the outbox: from another application's queue, after it has
 * returned to its queue twice, or as a retry that is due. So the round waits for the queues, then for the copies to
 * leave the outbox, and then for the queues again.
 */
final class BarrierRound {

    /** A paused handler or a refused event must not stop the deadlines for ever. */
    private static final Duration LONGEST_AFTER_RECOVERY = Duration.ofMinutes(10);

    List<QueueProgress> queues;
    private final List<QueueProgress> own;
    private final String exchange;
    private final DataSource database;
    private final Machine machine;
    private final long began = System.nanoTime();

    /** The time up to which the queues must be handled next. */
    private Instant awaited;

    private @Nullable Instant result;
    private boolean awaitsCopies;
    private Instant awaitsAllUntil = Instant.MIN;
    private volatile String obstacle = "the broker or the database";

    /** @param exchange through which the service sends copies to its own queues */
    BarrierRound(List<QueueProgress> queues, String exchange, DataSource database, Machine machine) {
        this.queues = queues;
        own = queues;
        this.exchange = exchange;
        this.database = database;
        this.machine = machine;
        awaited = machine.now();
    }

    /** Call it after the queues have advanced. Returns the time before which all messages are finished, once it is known. */
    Optional<Instant> advance() throws SQLException {
        Instant now = machine.now();
        boolean followsRecovery = now.isBefore(awaitsAllUntil);
        queues = followsRecovery ? queues : own;
        if (queues.isEmpty()) {
            return Optional.of(now);
        }
        // The clock may have been set back.
        awaited = awaited.isAfter(now) ? now : awaited;
        if (!awaitsCopies) {
            QueueProgress slowest = queues.stream()
                    .min(Comparator.comparing(QueueProgress::handledUntil))
                    .orElseThrow();
            obstacle = slowest.obstacle();
            if (slowest.handledUntil().isBefore(awaited)) {
                return Optional.empty();
            }
            if (result != null) {
                return Optional.of(result);
            }
            result = slowest.handledUntil();
            awaited = now;
        }
        var names = Sql.array("text", queues, it -> it.queue);
        // Without a claim age, this also finds what an instance with another one has scheduled.
        var values = new ArrayList<>(OutboxTable.dueAt(awaited, now, Duration.ZERO));
        values.addAll(List.of(followsRecovery, exchange, names));
        awaitsCopies = !Sql.select(database, OutboxTable.ANY_DUE, row -> true, values.toArray())
                .isEmpty();
        if (awaitsCopies) {
            obstacle = "copies of messages in the outbox";
        } else {
            awaited = machine.now();
        }
        return Optional.empty();
    }

    /** Starts over for all queues and the whole outbox, because a recovered handler may publish the saga's reply. */
    void awaitRecovery(List<QueueProgress> all) {
        queues = all;
        awaitsAllUntil = machine.now().plus(LONGEST_AFTER_RECOVERY);
        restart();
    }

    /** Starts over, because a recovery may still add messages to the queues. */
    void restart() {
        awaited = machine.now();
        result = null;
        awaitsCopies = false;
        obstacle = "the recovery or dismissal of missing events";
    }

    Unfinished unfinished() {
        return new Unfinished(
                Unfinished.Kind.DUE,
                Duration.ofNanos(System.nanoTime() - began),
                "expired deadlines have waited for " + obstacle);
    }
}
