package dev.warren.internal.amqp;

import com.fasterxml.jackson.databind.JsonNode;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.amqp.QueueReader.Upkeep;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Participant.Binding;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a participant's queue bound to every type that it consumes. Binding again is harmless and always done. Missing
 * bindings are reported and counted only if the management API is configured.
 */
public final class Bindings implements Upkeep {

    private static final Logger log = LoggerFactory.getLogger(Bindings.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Declares the exchanges, queues and bindings of a service that manages its own. */
    public interface Declarer {
        /** @return the queues that did not exist */
        List<String> declareMissing(Connection connection) throws IOException;
    }

    /** A further check that runs at each interval. */
    public interface Check {
        void run(Connection connection) throws IOException, InterruptedException;
    }

    private volatile Predicate<String> isNeededByPeer = key -> false;
    private volatile Check check = connection -> {};
    private final Participant participant;
    private final ManagementApi management;
    private final Duration interval;
    private final InstantSource clock;
    private final AtomicLong repaired = new AtomicLong();

    private final Optional<Declarer> declarer;
    private final AtomicLong redeclared = new AtomicLong();
    /** The queues that were declared again since their consumers last started. */
    private final Set<String> replaced = ConcurrentHashMap.newKeySet();
    /** When the queues were last known to exist; null before the first check. */
    private @Nullable Instant queuesSeenAt;

    private volatile @Nullable String gap;
    /** When all bindings were there last, as far as that was looked at; null before. */
    private volatile @Nullable Instant completeAt;

    /**
     * @param managementUris empty if missing bindings are not to be reported
     * @param broker has the virtual host and the login, which is read for each request because it can change
     */
    public Bindings(
            Participant participant,
            List<URI> managementUris,
            ConnectionFactory broker,
            Duration interval,
            InstantSource clock,
            Optional<Declarer> declarer) {
        this.declarer = declarer;
        this.participant = participant;
        this.management = new ManagementApi(managementUris, broker, TIMEOUT);
        this.interval = interval;
        this.clock = clock;
    }

    public ManagementApi management() {
        return management;
    }

    public void alsoCheck(Check further) {
        check = further;
    }

    /** Names the binding keys that the unnamed handlers of another instance need. */
    public void keepBound(Predicate<String> keys) {
        isNeededByPeer = keys;
    }

    public void measure(MeterRegistry meters) {
        FunctionCounter.builder("warren.bindings.repaired", repaired, AtomicLong::get)
                .description("Queue bindings that were missing and that the service re-created")
                .register(meters);
        if (declarer.isPresent()) {
            FunctionCounter.builder("warren.queues.redeclared", redeclared, AtomicLong::get)
                    .description("Queues that were deleted while the service was running and that it declared again")
                    .register(meters);
        }
    }

    /** Declares what is missing, if the service manages its own topology, and reports queues that have disappeared. */
    public synchronized void declare(Connection connection) throws IOException {
        if (declarer.isEmpty()) {
            return;
        }
        Instant checked = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        List<String> missing = declarer.get().declareMissing(connection);
        if (queuesSeenAt != null && !missing.isEmpty()) {
            redeclared.addAndGet(missing.size());
            replaced.addAll(missing);
            gap = "%s was deleted between %s and %s, and has been declared again"
                    .formatted(
                            String.join(", ", missing),
                            queuesSeenAt,
                            clock.instant().truncatedTo(ChronoUnit.SECONDS));
            log.error(
                    "Queue {}. The messages it held and those published while it was missing were not handled."
                            + " Unless the service reports that it recovers them, replay them from the journal",
                    gap);
        }
        queuesSeenAt = checked;
    }

    /** To be called before a consumer of the queue starts. */
    public void startsConsuming(String queue) {
        replaced.remove(queue);
    }

    /**
     * RabbitMQ 3.10 does not always cancel the consumer of a queue that is deleted and at once declared again. That
     * consumer receives nothing.
     *
     * @throws IOException if the queue's consumer must be started again
     */
    public void requireSameQueue(String queue) throws IOException {
        if (replaced.remove(queue)) {
            throw new IOException("the queue was deleted and declared again");
        }
    }

    /** Describes the last deletion of a queue that {@link #declare} has repaired. */
    public Optional<String> lastGap() {
        return Optional.ofNullable(gap);
    }

    @Override
    public Duration interval() {
        return interval;
    }

    /**
     * Checks that the exchanges and queues exist.
     *
     * @throws IOException naming the first exchange or queue that is missing, and what to do
     */
    @Override
    public void verify(Connection connection) throws IOException {
        declare(connection);
        var hidden = new ArrayList<DeclareResult>();
        var exchanges = new LinkedHashSet<>(participant.exchanges());
        exchanges.add(participant.ownExchange());
        participant.bindings().forEach(binding -> exchanges.add(binding.exchange()));
        for (String exchange : exchanges) {
            check("exchange", exchange, DeclareResult.ofExchange(connection, exchange), hidden);
        }
        for (String queue : queues()) {
            check("queue", queue, DeclareResult.ofQueue(connection, queue), hidden);
        }
        if (!hidden.isEmpty()) {
            // RabbitMQ 4.2.6 and 4.3.0 reply only to an administrator, whatever the permissions.
            log.warn(
                    "The broker denied access to {} exchanges or queues of {}, so the service continues"
                            + " without checking that they exist and cannot report queue depths. First error: {}."
                            + " If the permissions are correct, the cause is RabbitMQ 4.2.6 or 4.3.0; upgrade the broker",
                    hidden.size(),
                    participant.name(),
                    hidden.getFirst().why());
        }
    }

    /** Returns the service's event queues and its dead-letter queue. */
    public List<String> queues() {
        var queues = new ArrayList<>(participant.queues().keySet());
        participant.routes().queues().stream()
                .filter(queue -> !participant.routes().bindings(queue).isEmpty())
                .forEach(queues::add);
        queues.add(participant.deadQueue());
        return queues;
    }

    private static void check(String kind, String name, DeclareResult result, List<DeclareResult> hidden)
            throws IOException {
        switch (result.outcome()) {
            case THERE -> {}
            case HIDDEN -> hidden.add(result);
            case MISSING ->
                throw new IOException(
                        ("%s %s is missing or unavailable (%s); import the service's definitions into the broker,"
                                        + " or set messaging.topology.declare")
                                .formatted(kind, name, result.why()));
        }
    }

    @Override
    public void restore(Channel channel) throws IOException, InterruptedException {
        Instant checked = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        var missing = missing();
        declare(channel.getConnection());
        var versions = new VersionBindings(participant);
        for (String queue : participant.queues().keySet()) {
            var bindings = new ArrayList<>(participant.bindings(queue));
            bindings.addAll(versions.wanted(queue));
            for (Binding binding : bindings) {
                channel.queueBind(queue, binding.exchange(), binding.routingKey());
            }
        }
        for (String queue : participant.queues().keySet()) {
            for (Binding binding : versions.obsolete(queue)) {
                if (!isNeededByPeer.test(binding.routingKey())) {
                    channel.queueUnbind(queue, binding.exchange(), binding.routingKey());
                }
            }
        }
        missing.ifPresent(lost -> {
            reportRepaired(lost);
            completeAt = checked;
        });
        requireSameQueue(participant.queue());
        check.run(channel.getConnection());
    }

    private void reportRepaired(Set<Binding> missing) {
        if (!missing.isEmpty()) {
            repaired.addAndGet(missing.size());
            Instant since = completeAt;
            log.warn(
                    "Queue {} was missing the bindings {}, which have been restored."
                            + " It may have missed events published {}. To recover them, republish the events of these"
                            + " bindings from the stream events.journal to the queue. The inbox skips duplicates",
                    participant.queue(),
                    missing,
                    since == null ? "in the meantime" : "since " + since);
        }
    }

    /** Returns empty if the missing bindings cannot be determined. */
    private Optional<Set<Binding>> missing() throws InterruptedException {
        if (!management.isConfigured()) {
            return Optional.empty();
        }
        try {
            JsonNode present = management.get(
                    management.inVhost("queues") + "/" + ManagementApi.encoded(participant.queue()) + "/bindings");
            var missing = new HashSet<>(participant.bindings(participant.queue()));
            present.forEach(b -> missing.remove(
                    new Binding(b.path("source").asText(), b.path("routing_key").asText())));
            return Optional.of(missing);
        } catch (IOException e) {
            log.warn(
                    "Could not check for missing bindings, so all bindings are declared again: {}. A lost binding is"
                            + " restored without being reported. If this repeats, check access to the management API",
                    e.getMessage());
            return Optional.empty();
        }
    }
}
