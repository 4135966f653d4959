package dev.warren.messaging.batch;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Commands;
import dev.warren.messaging.Contract;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.Participant;
import dev.warren.messaging.States;
import dev.warren.messaging.broker.Bindings;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.broker.Links;
import dev.warren.messaging.broker.Listener;
import dev.warren.messaging.broker.QueueDepths;
import dev.warren.messaging.broker.Waits;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.effects.Dependency;
import dev.warren.messaging.effects.EffectRunner;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.migrations.Migrations;
import dev.warren.messaging.outbox.Relay;
import dev.warren.messaging.replay.CatchUp;
import dev.warren.messaging.retry.FailedMessages;
import dev.warren.messaging.retry.UnknownTypes;
import dev.warren.messaging.time.Machine;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A running service: two supervised connections, a listener, the batch loop and the relay, started and stopped together. */
@API(status = INTERNAL)
public final class ServiceRuntime<E, K extends Comparable<K>, S, I, F> {

    /** A call that takes longer is made again with its key after the next start. */
    static final Duration EFFECTS_AT_STOP = Duration.ofSeconds(4);

    /** The larger part of what {@link #stop} may take: what a batch has begun is better ended than interrupted. */
    static final Duration BATCHES_AT_STOP = Duration.ofSeconds(12);

    /** What a service brings: who it is, what it says and hears, how it decides and stores, and what it does outside. */
    public record Service<E, K extends Comparable<K>, S, I, F>(
            Participant participant,
            Contract<E> contract,
            Decider<K, S, I, F> decider,
            States<K, S, I> states,
            Optional<Effects<I, F>> effects) {

        /** An event without personal data, and not a copy of something heard that is to be tried again. */
        boolean isJournalled(Message message) {
            return message.exchange().equals(participant.exchange(message.routingKey()))
                    && participant.isJournalled(message.routingKey(), contract.privacy());
        }
    }

    private final Preparation preparation;
    private final Link consuming;
    private final Relay relay;
    private final Bindings bindings;
    private final QueueDepths depths;
    private final Clock clock;
    private final Listener listener;
    private final Optional<CatchUp> catchUp;
    private final BatchLoop<E, K, S, I, F> loop;
    private final UnknownTypes unknownTypes;
    private final Optional<QueueConsumer> handlers;
    private volatile @Nullable Thread thread;
    private final CountDownLatch stopping = new CountDownLatch(1);

    public ServiceRuntime(
            Service<E, K, S, I, F> service,
            MessagingConfiguration configuration,
            DataSource database,
            Transactions transactions,
            Links links,
            Bindings bindings,
            MeterRegistry meters,
            Machine machine) {
        this(
                service,
                configuration,
                database,
                transactions,
                links,
                bindings,
                meters,
                machine,
                type -> false,
                Optional.empty());
    }

    /**
     * @param consumedByPeer whether another instance of the service consumes a type
     * @param handlers consume the messages, if the service has no decider
     */
    public ServiceRuntime(
            Service<E, K, S, I, F> service,
            MessagingConfiguration configuration,
            DataSource database,
            Transactions transactions,
            Links links,
            Bindings bindings,
            MeterRegistry meters,
            Machine machine,
            Predicate<String> consumedByPeer,
            Optional<QueueConsumer> handlers) {
        this.unknownTypes = new UnknownTypes(service.participant(), consumedByPeer);
        this.handlers = handlers;
        this.preparation = new Preparation(new Migrations(database, configuration.migrations()));
        this.consuming = links.consuming();
        this.bindings = bindings;
        this.relay = new Relay(
                links.publishing(),
                service::isJournalled,
                (message, reason) -> FailedMessages.unpublishable(
                        service.participant(), message, reason, machine.clock().instant()),
                configuration.outbox(),
                machine.tracing());
        this.loop = new BatchLoop<>(
                service, configuration, new BatchLoop.Surroundings(Database.of(transactions), relay, machine, meters));
        this.listener = new Listener(
                links.consuming(),
                service.participant().queue(),
                configuration.prefetch(),
                bindings,
                handlers.<Consumer<Delivery>>map(it -> it::receive).orElse(this::decide));
        this.catchUp = Optional.of(service.participant())
                .filter(Participant::catchesUp)
                .map(participant -> new CatchUp(
                        participant,
                        new CatchUp.Surroundings(links, bindings, database, configuration.prefetch(), machine.clock()),
                        handlers.map(QueueConsumer::journal).orElse(loop)));
        this.depths = new QueueDepths(links.consuming(), bindings.queues(), meters);
        this.clock = machine.clock();
        measure(meters);
    }

    private void decide(Delivery delivery) {
        String type = UnknownTypes.typeOf(delivery);
        Optional.of(delivery)
                .filter(it ->
                        type != null && !unknownTypes.participant().consumes().contains(type))
                .flatMap(unknownTypes::postponement)
                .ifPresentOrElse(reason -> loop.fail(delivery, reason), () -> loop.receive(delivery));
    }

    /** From memory, so that no scrape waits for broker or database. */
    private void measure(MeterRegistry meters) {
        Gauge.builder("warren.publishing", this, it -> it.isPublishing() ? 1 : 0)
                .description("1 while the service can publish to the broker, 0 while messages accumulate in the outbox")
                .register(meters);
        Gauge.builder("warren.consuming", this, it -> it.listenerTrouble() == null ? 1 : 0)
                .description("1 while the service is consuming from its queue, otherwise 0")
                .register(meters);
        Gauge.builder("warren.database.available", this, it -> it.databaseTrouble() == null ? 1 : 0)
                .description("1 while the database accepts the service's transactions, 0 while it is unavailable")
                .register(meters);
        relay.measure(meters);
        bindings.measure(meters);
        loop.housekeeping.measure(meters, clock);
    }

    public Commands<I, S> commands() {
        return loop.commands();
    }

    /** Takes commands from now on; the tables must be there. */
    public void open() {
        loop.open();
    }

    /** Why the service cannot commit, or null if it can. */
    public @Nullable String databaseTrouble() {
        String preparing = preparation.trouble();
        String deciding = preparing != null ? preparing : loop.intake.trouble();
        return deciding != null
                ? deciding
                : handlers.map(QueueConsumer::databaseProblem).orElse(null);
    }

    /** Whether tables are being made or changed, which may take hours. */
    public boolean isMigrating() {
        return preparation.isUnderway();
    }

    /** Completes if the database is not PostgreSQL or holds state that this release cannot continue; see {@link #databaseTrouble}. */
    public CompletableFuture<Void> databaseRefused() {
        return preparation.refused;
    }

    /** Why nothing is heard, or null if the queue is consumed. */
    public @Nullable String listenerTrouble() {
        String late = catchUp.map(CatchUp::trouble).orElse(null);
        String listening = late != null ? late : listener.trouble();
        String connecting = consuming.trouble();
        String own = connecting != null ? connecting : listening;
        return own != null ? own : handlers.map(QueueConsumer::consumerProblem).orElse(null);
    }

    /** Whether the broker is there, but what this service needs on it is not, or not heard yet. */
    public boolean lacksTopology() {
        return consuming.trouble() == null && listenerTrouble() != null;
    }

    /** Whether committed messages go out at this moment. */
    public boolean isPublishing() {
        return relay.isPublishing();
    }

    /** Takes over messages that somebody else has committed to the outbox; never blocks. */
    public void relay(List<Message> messages) {
        loop.housekeeping.stir();
        relay.offer(messages);
    }

    /** Takes a delivery for the decider from the consumer of a named handler's queue; never blocks. */
    public void decide(Delivery delivery, Heard event, Span span, Routed routed) {
        loop.receive(delivery, event, span, routed);
    }

    /** Makes the service look for deadlines, because one may have been stored outside its batches. */
    public void expectDeadline() {
        loop.housekeeping.decided();
    }

    /** Whether nothing is under way or soon due, so that the database need hardly be asked. */
    public boolean isAtRest() {
        return loop.housekeeping.isAtRest();
    }

    /** Handles dead letters and rolls it back; the reason of each that fails. */
    public Future<List<String>> rehearse(List<DeadLetter> letters) {
        return loop.rehearse(letters);
    }

    public Optional<Dependency> dependency() {
        return loop.effects.map(EffectRunner::dependency);
    }

    public Condition condition() {
        return new Condition(
                databaseTrouble(),
                listenerTrouble(),
                relay.isBlocked(),
                isPublishing(),
                loop.effects.map(EffectRunner::congestion).orElse(null),
                loop.housekeeping.backlog(),
                loop.housekeeping.capacity());
    }

    /** Whether the thread that decides is there, or not yet, or not any more because the service stops. */
    public boolean isAlive() {
        Thread deciding = thread;
        return deciding == null || deciding.isAlive() || stopping.getCount() == 0;
    }

    /** Blocks until the tables are up to date, and does nothing else. */
    public void migrate() throws InterruptedException {
        preparation.run(stopping, List::of);
    }

    /**
     * Starts everything in the background and returns at once: nothing needs to be up yet.
     *
     * @param prepared called once the tables are there
     */
    public void start(Waits.Task prepared) {
        relay.start();
        depths.start();
        Thread deciding = Waits.thread("batches", () -> run(prepared));
        deciding.start();
        thread = deciding;
    }

    private void run(Waits.Task prepared) throws InterruptedException {
        // Messages are consumed only once there is a database that can take them.
        preparation.run(stopping, () -> handlers.isPresent() ? handlers.get().checkStoredState() : List.of());
        prepared.run();
        listen();
        loop.run();
    }

    /** From the queue, at once or as soon as the service has caught up with what was said before it came. */
    private void listen() {
        catchUp.ifPresentOrElse(
                late -> Waits.thread("catch-up", () -> {
                            if (late.run()) {
                                consume();
                            }
                        })
                        .start(),
                this::consume);
    }

    private void consume() {
        listener.start();
        handlers.ifPresent(QueueConsumer::start);
    }

    /** Stops taking, finishes what was taken, publishes what was said, and leaves. Blocks for less than 18 seconds, usually for none. */
    public void stop() throws InterruptedException {
        Instant until = clock.instant().plus(BATCHES_AT_STOP);
        stopping.countDown();
        catchUp.ifPresent(CatchUp::stop);
        depths.close();
        listener.close();
        loop.stop(EFFECTS_AT_STOP, until);
        // A migration is taken up again by the next start, and may last for hours.
        Thread deciding = thread;
        if (deciding != null && deciding.isAlive() && preparation.trouble() == null) {
            deciding.join(Duration.between(clock.instant(), until));
        }
        relay.close();
        consuming.close();
    }
}
