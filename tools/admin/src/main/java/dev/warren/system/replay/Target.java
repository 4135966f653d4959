package dev.warren.system.replay;

import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.Connections;
import dev.warren.internal.recovery.Marker;
import dev.warren.internal.recovery.MarkerQueue;
import dev.warren.internal.support.Participant;
import dev.warren.local.errors.LocalException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The service that receives a replay.
 *
 * @param isMissed whether the events never reached the queue. They are then not marked as replayed, so an unhandled one
 *     is handled in full, with its effects
 * @param consumed the queues of a service's handlers; empty if it has only the participant's queue
 */
public record Target(Participant participant, boolean isMissed, List<Marker.Consumed> consumed) {

    private static final String SUFFIX = ".events";

    public Target(Participant participant, boolean isMissed) {
        this(participant, isMissed, List.of());
    }

    /**
     * Returns all handlers and sagas of a service as the target of missed events. A described service with one queue needs
     * no marker, and has none if it does not use the library.
     *
     * @throws LocalException {@code NO_SUCH_QUEUE}
     */
    public static Target missedBy(String queue, List<Participant> described, ConnectionFactory broker)
            throws IOException, TimeoutException, InterruptedException {
        boolean isOnlyQueue = described.stream()
                .anyMatch(it -> it.queue().equals(queue)
                        && it.queues().keySet().stream().allMatch(queue::equals));
        return isOnlyQueue ? queue(queue, described, true) : onBroker(queue, broker);
    }

    /**
     * Returns any service as the target of missed events, as its marker on the broker describes it.
     *
     * @throws LocalException {@code NO_SUCH_QUEUE} if no such service has run on this broker
     */
    private static Target onBroker(String queue, ConnectionFactory broker)
            throws IOException, TimeoutException, InterruptedException {
        String service = queue.substring(0, Math.max(0, queue.length() - SUFFIX.length()));
        Optional<Marker> marker = Optional.empty();
        try (var connection = Connections.open(broker, "replay")) {
            if (queue.endsWith(SUFFIX) && MarkerQueue.exists(connection, service)) {
                try (var markers = MarkerQueue.open(connection, service)) {
                    marker = markers.marker();
                }
            }
        }
        var consumed = marker.orElseThrow(() -> new LocalException(
                        "NO_SUCH_QUEUE",
                        ("--to-queue must be SERVICE.events for a service that has run on this broker with this"
                                        + " release of Warren, but was %s. Start the service, or check --broker")
                                .formatted(queue)))
                .consumed();
        var types = consumed.stream().map(Marker.Consumed::type).collect(Collectors.toSet());
        return new Target(new Participant(service, service, types), true, consumed);
    }

    /** @throws LocalException {@code NO_SUCH_QUEUE} if it is not the event queue of one of the participants */
    public static Target queue(String queue, List<Participant> participants, boolean isMissed) {
        return participants.stream()
                .filter(participant -> participant.queue().equals(queue))
                .findFirst()
                .map(participant -> new Target(participant, isMissed))
                .orElseThrow(() -> new LocalException(
                        "NO_SUCH_QUEUE",
                        "--to-queue must be the event queue of a service (one of %s) but was %s"
                                .formatted(
                                        participants.stream()
                                                .map(Participant::queue)
                                                .collect(Collectors.joining(", ")),
                                        queue)));
    }

    boolean consumes(StoredMessage message) {
        return !queuesFor(message).isEmpty();
    }

    /** A handler has not missed the events from before it was added. */
    List<String> queuesFor(StoredMessage message) {
        if (consumed.isEmpty()) {
            return participant.consumes().contains(message.type()) ? List.of(participant.queue()) : List.of();
        }
        return consumed.stream()
                .filter(it -> it.type().equals(message.type())
                        && message.at().filter(at -> !at.isBefore(it.since())).isPresent())
                .map(Marker.Consumed::queue)
                .toList();
    }

    List<String> queues() {
        return Stream.concat(Stream.of(participant.queue()), consumed.stream().map(Marker.Consumed::queue))
                .distinct()
                .toList();
    }

    /** Returns whether the replay can change the service's state. */
    public boolean canChangeState() {
        return isMissed || participant.catchesUp();
    }
}
