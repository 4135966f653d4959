package dev.warren.internal.requests;

import com.fasterxml.uuid.Generators;
import com.rabbitmq.client.Channel;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.ExclusiveQueue;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.QueueReader.Upkeep;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.internal.jdbc.MessagingConfiguration.RegistryConfiguration;
import dev.warren.internal.requests.RegistryEvent.Heartbeat;
import dev.warren.internal.requests.RegistryEvent.Left;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.registry.Instance;
import dev.warren.messaging.registry.Profile;
import dev.warren.messaging.registry.Registry;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link Registry} with heartbeats on the broker. Thread-safe. */
public final class HeartbeatRegistry implements Registry, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Registry.class);

    /** More messages than are published within one expiry period. */
    private static final int LONGEST_QUEUE = 10_000;

    /** The longest delay of the answer to a new instance, per known instance. A regular heartbeat may come earlier. */
    static final Duration ANSWER_EACH = Duration.ofMillis(5);

    /** How long to wait for the deregistration to come back, which it never does without a broker. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(1);

    /** A smaller difference is not a correction of the clock, and would make the reported start time flicker. */
    private static final Duration CORRECTED = Duration.ofSeconds(1);

    private final UUID id = Generators.timeBasedEpochGenerator().generate();
    private final String service;
    private final RegistryConfiguration configuration;
    private final Clock clock;
    private final long started = System.nanoTime();
    private final KnownInstances view;
    private final HeartbeatSender beats;
    private final EventMessages<RegistryEvent> messages;
    private final ExclusiveQueue queue;
    private final QueueReader reader;
    private final LongAdder heard = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final InstanceGauges gauges;
    private Instant startedAt = Instant.EPOCH;
    private volatile Supplier<Profile> profile = () -> Profile.UNKNOWN;
    private volatile boolean checksTokens;
    private volatile LongSupplier deadLetters = () -> -1;
    private final CompletableFuture<Void> gone = new CompletableFuture<>();

    public HeartbeatRegistry(
            String service,
            BrokerConnections links,
            RegistryConfiguration configuration,
            MeterRegistry meters,
            Clock clock) {
        this.service = service;
        this.configuration = configuration;
        this.clock = clock;
        this.view = new KnownInstances(id, configuration.expiry());
        this.messages = new EventMessages<>(
                new Participant(service, "registry", new RegistryContract().types()), new RegistryContract());
        this.beats = new HeartbeatSender(links.publishing(), messages, clock, () -> each(links));
        this.queue = new ExclusiveQueue(
                "The service registry",
                Definitions.REGISTRY,
                name -> "",
                Map.of("x-message-ttl", configuration.expiry().toMillis(), "x-max-length", LONGEST_QUEUE));
        this.reader =
                new QueueReader(links.consuming(), "registry." + service, 0, new HeartbeatSubscription(), this::hear);
        this.gauges = new InstanceGauges(meters);
        count(meters, "said", beats, HeartbeatSender::said);
        count(meters, "heard", heard, LongAdder::sum);
        count(meters, "refused", refused, LongAdder::sum);
    }

    private static <T> void count(MeterRegistry meters, String what, T counting, ToDoubleFunction<T> value) {
        FunctionCounter.builder("warren.registry.beats", counting, value)
                .tag("what", what)
                .description("Service registry messages that were published (what=said), consumed (what=heard) "
                        + "or rejected as unreadable (what=refused)")
                .register(meters);
    }

    /** Starts consuming heartbeats in the background. */
    public void start() {
        reader.start();
    }

    @Override
    public void announce(String address, int port, String version, List<String> routes, Map<String, String> documents) {
        beats.start(() -> new Heartbeat(
                id,
                service,
                address,
                port,
                version,
                startedAt(),
                configuration.interval(),
                routes,
                profile(documents),
                deadLetters.getAsLong()));
    }

    @Override
    public void checksTokens(boolean checks) {
        checksTokens = checks;
    }

    /**
     * Sets the source of this instance's profile, and sends the next heartbeat immediately. The supplier is called for
     * each heartbeat, on the heartbeat thread.
     */
    public void describe(Supplier<Profile> described) {
        profile = described;
        beats.hurry(Duration.ZERO);
    }

    /** Sets the source of the number of dead letters in this instance's heartbeats. */
    public void reportDeadLetters(LongSupplier parked) {
        deadLetters = parked;
    }

    @Override
    public Map<String, Long> deadLetters() {
        return view.deadLetters(clock.instant());
    }

    /**
     * Publishes a heartbeat or a deregistration on behalf of an instance that does not use AMQP. Never blocks.
     *
     * @return completes with true when the event is published and applied to this registry, or with false if it could
     *     not be published within 2 seconds
     */
    public CompletableFuture<Boolean> relay(RegistryEvent event) {
        return beats.relay(event).thenApply(isPublished -> {
            if (isPublished) {
                take(event);
            }
            return isPublished;
        });
    }

    private Profile profile(Map<String, String> documents) {
        Profile it = profile.get();
        return new Profile(
                it.ready(), false, it.publishes(), it.consumes(), it.answers(), documents, it.paused(), checksTokens);
    }

    /** Derived from the current time, because the clock may be corrected after the first heartbeats. */
    private Instant startedAt() {
        Instant computed =
                clock.instant().minusNanos(System.nanoTime() - started).truncatedTo(ChronoUnit.MILLIS);
        if (Duration.between(startedAt, computed).abs().compareTo(CORRECTED) > 0) {
            startedAt = computed;
        }
        return startedAt;
    }

    @Override
    public UUID id() {
        return id;
    }

    @Override
    public List<Instance> instances() {
        return view.instances(clock.instant());
    }

    /** Returns the last heartbeat of a listed instance as this registry has read it, so without unknown fields. */
    public Optional<String> lastHeartbeatJson(UUID instance) {
        return view.lastHeartbeat(instance, clock.instant()).map(new RegistryContract()::json);
    }

    @Override
    public List<Instance> missing() {
        return view.missing(clock.instant());
    }

    @Override
    public CompletableFuture<Boolean> dismiss(Instance missing) {
        return relay(new Left(missing.id(), missing.service()));
    }

    /** Returns why the broker refuses the registry to this instance, or empty if it does not. */
    public Optional<String> problem() {
        return queue.problem().or(beats::problem);
    }

    /** While the broker blocks publishers, missing heartbeats do not show that an instance is gone. */
    private void each(BrokerConnections links) {
        if (links.publishing().isBlocked()) {
            view.deaf(clock.instant());
        }
        gauges.show(instances());
    }

    /** Consumes the heartbeats of all instances from a queue that exists as long as the connection. */
    private final class HeartbeatSubscription implements Upkeep {

        @Override
        public String queue(String name, Channel channel) throws IOException {
            return queue.declare(name, channel);
        }

        /** The other instances answer this instance's heartbeat with their own. */
        @Override
        public void consuming(Channel channel, String queue) {
            beats.hurry(Duration.ZERO);
        }

        @Override
        public void stopped(String why) {
            view.deaf(clock.instant());
        }
    }

    private void hear(Delivery delivery) {
        RegistryEvent event;
        try {
            event = (RegistryEvent)
                    messages.read(delivery.properties(), delivery.body()).event();
        } catch (UnreadableMessageException e) {
            // Only the first is logged, so that a publisher of many cannot fill the log.
            if (refused.sum() == 0) {
                log.warn(
                        "Dropped an unreadable service registry message; further ones are only counted in the metric"
                                + " warren.registry.beats: {}. If the count keeps rising, check what publishes to the"
                                + " registry exchange",
                        e.getMessage());
            }
            refused.increment();
            return;
        }
        heard.increment();
        take(event);
    }

    private void take(RegistryEvent event) {
        Instant now = clock.instant();
        switch (event) {
            case Heartbeat heartbeat -> {
                if (heartbeat.instanceId().equals(id)) {
                    beats.accepted();
                }
                if (view.hear(heartbeat, now) && !heartbeat.instanceId().equals(id)) {
                    answer(now);
                }
            }
            case Left left -> {
                view.hear(left, now);
                if (left.instanceId().equals(id)) {
                    gone.complete(null);
                }
            }
        }
    }

    /**
     * Each instance answers a new one with a heartbeat, so that its list is soon complete. The delay grows with the
     * number of instances, which limits all answers together to 200 per second.
     */
    private void answer(Instant now) {
        beats.hurry(ANSWER_EACH.multipliedBy(view.instances(now).size()));
    }

    @Override
    public void leave() throws InterruptedException {
        beats.leave();
        Waits.happens(gone, LEAVE_TIMEOUT);
    }

    /**
     * Deregisters this instance if it is still registered, and stops publishing and consuming heartbeats. Blocks for at
     * most 1 second.
     */
    @Override
    public void close() throws InterruptedException {
        reader.stop();
        queue.close();
        beats.stop();
    }
}
