package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.events.PlainMessages;
import dev.warren.internal.events.Replays;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.Declared.Kind;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.health.Peers;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.ProblemLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the messages that handlers of other instances need. Never blocks. Thread-safe. */
final class PeerRouting {

    private static final Logger log = LoggerFactory.getLogger(InstanceDeclarations.class);

    /** Three times the delay of a postponed message. */
    private static final Duration REPORT_LASTS = Duration.ofSeconds(30);

    private static final int POSTPONEMENTS_FOR_A_READING = 2;

    /** Forty seconds. */
    private static final int POSTPONEMENTS_UNTIL_REPORT = 13;

    private static final int DELIVERIES_PER_POSTPONEMENT = 4;

    private final ProblemLog problems = new ProblemLog(log);
    private final Participant service;
    private final Map<String, Long> lastWaits = new ConcurrentSkipListMap<>();
    private volatile @Nullable InstanceDeclarations instances;

    PeerRouting(Participant service) {
        this.service = service;
    }

    void shareWith(InstanceDeclarations declarations) {
        instances = declarations;
    }

    private Peers peers() {
        InstanceDeclarations known = instances;
        return known == null ? Peers.NONE : known.peers();
    }

    /** Returns whether a message for which this instance has no handler is to wait for another one. */
    boolean mayHandle(Recipient recipient, Delivery delivery) {
        String type = UnknownTypes.typeOf(delivery);
        if (waitsFor(handlers(recipient, type, delivery).toList())) {
            return true;
        }
        // The instance that has sent this copy may have started after the last reading.
        InstanceDeclarations known = instances;
        if (known != null
                && type != null
                && delivery.envelope().getExchange().equals(service.ownExchange())
                && FailedMessages.postponements(Headers.of(delivery.properties())) < POSTPONEMENTS_FOR_A_READING) {
            known.refreshSoon();
            return true;
        }
        return false;
    }

    private Stream<Declared> handlers(Recipient recipient, @Nullable String type, Delivery delivery) {
        return handlers(handlerKind(delivery), recipient, type);
    }

    private static Kind handlerKind(Delivery delivery) {
        return Replays.run(delivery.properties()).isPresent() ? Kind.CATCH_UP : Kind.HANDLER;
    }

    /** A message that names no handler can go to any that has no reserved queue. */
    Stream<Declared> handlers(Kind kind, Recipient recipient, @Nullable String type) {
        return peers().otherHandlers(kind)
                .filter(it -> it.type().equals(type))
                .filter(it -> recipient.name() == null
                        ? !it.hasReservedQueues(service)
                        : it.name().equals(recipient.name()));
    }

    /** Includes a stopped instance, which may have handled a message just before. */
    boolean declare(Recipient handler, String type) {
        return handlers(Kind.HANDLER, handler, type)
                .anyMatch(it -> it.name().equals(Objects.requireNonNullElse(handler.name(), "")));
    }

    /** Returns whether only other instances know the alias or the source of a message that this one cannot read. */
    boolean mayRead(Delivery delivery) {
        Peers peers = peers();
        String source = PlainMessages.sourceQueue(delivery.properties());
        return waitsFor((source == null
                        ? peers.lacking(Kind.ALIAS)
                                .filter(it -> it.name().equals(UnknownTypes.typeOf(delivery))
                                        || PlainMessages.names(delivery).contains(it.name()))
                        : peers.lacking(Kind.SOURCE)
                                .filter(it -> it.queue().equals(source)
                                        && peers.isRunning(it)
                                        && !service.routes().queues().contains(source)))
                .toList());
    }

    /**
     * Returns the handlers of other instances that would get a message to the service if they ran here. A named one is
     * included for as long as its queue exists, however long its instances have been down.
     */
    List<Destination> sharing(Delivery delivery, String type) {
        Peers peers = peers();
        if (peers.lacking().isEmpty() && peers.queued().isEmpty()) {
            return List.of();
        }
        String source = PlainMessages.sourceQueue(delivery.properties());
        Kind kind = handlerKind(delivery);
        Stream<Declared> queued = peers.queued().stream()
                .filter(it -> it.kind() == kind && it.type().equals(type));
        return Stream.concat(handlers(kind, new Recipient(service, null), type), queued)
                .distinct()
                .filter(it -> source == null || declares(peers, new Declared(Kind.SOURCE, it.name(), type, source)))
                .map(it -> new Destination(new Recipient(service, it.name().isEmpty() ? null : it.name()), it.queue()))
                .toList();
    }

    private static boolean declares(Peers peers, Declared source) {
        return peers.lacking().contains(source) || peers.queued().contains(source);
    }

    private boolean waitsFor(List<Declared> declared) {
        if (!declared.isEmpty() && declared.stream().noneMatch(this::mayBeRunning)) {
            report((declared.getFirst().name() + " " + declared.getFirst().type()).strip());
        }
        return !declared.isEmpty();
    }

    /**
     * Returns whether a message goes back to its queue without a delay. The choice is random, because the broker serves
     * its consumers in turn, so messages that return at fixed intervals can miss the same instance every time.
     */
    boolean passesOn(Recipient recipient, Delivery delivery) {
        return handlers(recipient, UnknownTypes.typeOf(delivery), delivery).anyMatch(this::mayBeRunning)
                && ThreadLocalRandom.current().nextInt(DELIVERIES_PER_POSTPONEMENT) > 0;
    }

    void reportIfLate(Delivery delivery) {
        if (FailedMessages.postponements(Headers.of(delivery.properties())) >= POSTPONEMENTS_UNTIL_REPORT) {
            report(Objects.requireNonNullElse(UnknownTypes.typeOf(delivery), "plain messages"));
        }
    }

    private void report(String what) {
        lastWaits.put(what, System.nanoTime());
        problems.occurred(what, describe(what));
    }

    private boolean mayBeRunning(Declared it) {
        return peers().isRunning(it)
                || peers().isRunning(new Declared(Kind.SUBSCRIBER, it.name(), it.type(), it.queue()));
    }

    Optional<String> waiting() {
        lastWaits.values().removeIf(it -> System.nanoTime() - it > REPORT_LASTS.toNanos());
        return lastWaits.isEmpty() ? Optional.empty() : Optional.of(describe(String.join(", ", lastWaits.keySet())));
    }

    private static String describe(String what) {
        return ("Messages wait for an instance that handles %s. Start one, or check that it is not paused or stalled."
                        + " They become dead letters if none runs for %s minutes. If the"
                        + " handler is removed, run this in Warren's schema: update %s set removed_before = now()")
                .formatted(what, InstanceDeclarations.REMOVED_AFTER.toMinutes(), "warren_instances");
    }
}
