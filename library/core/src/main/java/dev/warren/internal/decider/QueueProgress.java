package dev.warren.internal.decider;

import com.rabbitmq.client.Channel;
import dev.warren.internal.consume.OpenDeliveries;
import dev.warren.internal.consume.OpenDeliveries.Position;
import dev.warren.internal.decider.ConsumerReports.Report;
import dev.warren.internal.events.Machine;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the time before which all messages that reached a queue have been acknowledged, in any instance. For one thread.
 *
 * <p>A queue delivers in order. If it has n ready messages now, they are all delivered once it is empty or this instance
 * has received n more, so later messages cannot prolong the wait. A marker message would show the same, but earlier
 * releases would make it a dead letter, and Warren may not write to the queues of other applications.
 */
final class QueueProgress {

    /**
     * @param since from when on the queue has had the same consumers
     * @param lastTag the last delivery of the channel that can have been in the queue at that time
     */
    private record Target(Instant at, Instant since, Channel channel, int consumers, long lastTag) {}

    final String queue;

    private final OpenDeliveries deliveries;
    private final QueueProbe probe;
    private final ConsumerReports reports;
    private final Machine machine;
    private @Nullable Target target;
    private @Nullable Target reached;
    private Set<Object> oldestOpen = Set.of();
    private Instant handledUntil = Instant.EPOCH;
    private String obstacle = "";
    private boolean hasSilentConsumer;

    QueueProgress(String queue, OpenDeliveries deliveries, QueueProbe probe, ConsumerReports reports, Machine machine) {
        this.queue = queue;
        this.deliveries = deliveries;
        this.probe = probe;
        this.reports = reports;
        this.machine = machine;
    }

    Instant handledUntil() {
        // A later time is from before the clock was set back.
        return handledUntil.isAfter(machine.now()) ? Instant.EPOCH : handledUntil;
    }

    /** Describes what keeps {@link #handledUntil} from advancing. */
    String obstacle() {
        return "queue %s (%s)".formatted(queue, obstacle);
    }

    boolean hasSilentConsumer() {
        return hasSilentConsumer;
    }

    /** Returns whether this instance still holds the delivery that was its oldest at the last call. */
    boolean isStuck() {
        Set<Object> before = oldestOpen;
        oldestOpen = deliveries.oldest(queue);
        return oldestOpen.stream().anyMatch(before::contains);
    }

    /** Blocks for a few round trips, and never waits for a message. */
    void advance() throws IOException, SQLException {
        Position consumer = consumer().orElse(null);
        if (consumer == null) {
            obstacle = "it is paused or not consumed in this instance";
            if (!deliveries.oldest(queue).isEmpty()) {
                // The broker still counts this consumer, and the other instances have to wait for it.
                reports.exchange(queue, Report.NONE, 0);
            }
            return;
        }
        obstacle = "its earlier messages are not handled yet";
        Target current = target;
        if (current == null
                || current.equals(reached)
                || !current.channel().equals(consumer.channel())
                || consumer.lastTag() < current.lastTag()) {
            current = measure(consumer);
            if (current == null) {
                return;
            }
            target = current;
        }
        if (isReached(current)) {
            reached = current;
        }
        combine(current);
    }

    private Optional<Position> consumer() {
        return deliveries.positions(queue).stream()
                .filter(Position::isConsuming)
                .findFirst();
    }

    /** Returns the target that is reached first, or null if the queue's state is unknown. */
    private @Nullable Target measure(Position before) throws IOException {
        Instant now = machine.now();
        QueueProbe.Depth depth = probe.depth(queue, before);
        Position after = consumer().orElse(null);
        // A quorum queue whose leader does not answer in time reports neither messages nor consumers.
        if (depth.consumers() == 0 || after == null || !after.channel().equals(before.channel())) {
            return null;
        }
        long lastTag = after.lastTag() + depth.ready();
        Target last = target;
        // A consumer that has gone may have returned messages to the queue.
        if (last == null
                || last.consumers() != depth.consumers()
                || !last.channel().equals(after.channel())
                || last.at().isAfter(now)) {
            return new Target(now, now, after.channel(), depth.consumers(), lastTag);
        }
        return last.equals(reached) || lastTag <= last.lastTag()
                ? new Target(now, last.since(), last.channel(), last.consumers(), lastTag)
                : last;
    }

    private boolean isReached(Target wanted) {
        return deliveries.positions(queue).stream()
                        .allMatch(it -> it.channel().equals(wanted.channel())
                                ? it.lastTag() >= wanted.lastTag() && it.firstOpenTag() > wanted.lastTag()
                                : it.open() == 0)
                && wanted.channel().isOpen();
    }

    private void combine(Target current) throws SQLException {
        Target own = reached;
        Report all = own == null ? Report.NONE : new Report(own.since(), own.at());
        int expected = (own == null ? current : own).consumers() - 1;
        List<Report> others =
                expected > 0 || current.consumers() > 1 ? reports.exchange(queue, all, expected) : List.of();
        hasSilentConsumer = others.size() < expected;
        if (hasSilentConsumer && !all.isEmpty()) {
            all = new Report(all.since(), all.until().minus(ConsumerReports.SILENCE));
        }
        all = others.stream().reduce(all, Report::and);
        if (!all.isEmpty()) {
            handledUntil = all.until();
        }
        if (expected > 0 && current.equals(own)) {
            obstacle = "another consumer may still have earlier messages";
        }
    }
}
