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
import dev.warren.messaging.broker.Links;
import dev.warren.messaging.broker.Waits;
import dev.warren.messaging.consume.Deliveries;
import dev.warren.messaging.consume.OpenDeliveries;
import dev.warren.messaging.consume.Route;
import dev.warren.messaging.database.TableOwner;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Forecast;
import dev.warren.messaging.effects.Dependency;
import dev.warren.messaging.effects.EffectDeadlines;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.Message;
import dev.warren.messaging.health.ProgressMonitor;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.runtime.Consumers;
import dev.warren.messaging.runtime.Engine;
import dev.warren.messaging.runtime.MessagePath;
import dev.warren.messaging.supervision.Lifecycle;
import dev.warren.messaging.time.Machine;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.apiguardian.api.API;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The released interface of {@link MessagePath} and {@link Consumers}, which document its methods. */
@API(status = INTERNAL)
public final class ServiceRuntime<E, K extends Comparable<K>, S, I, F> {

    /** What a service brings: who it is, what it says and hears, how it decides and stores, and what it does outside. */
    public record Service<E, K extends Comparable<K>, S, I, F>(
            Participant participant,
            Contract<E> contract,
            Decider<K, S, I, F> decider,
            States<K, S, I> states,
            Optional<Effects<I, F>> effects) {

        public Service {
            if (effects.isPresent()) {
                EffectDeadlines.require(states);
            }
        }
    }

    private final MessagePath path;
    private final Consumers consumers;
    private final Lifecycle lifecycle;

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
        this(
                service.participant(),
                service.contract(),
                Optional.of(service),
                new Resources(configuration, database, transactions, links, bindings, meters, machine),
                new Lifecycle(),
                consumedByPeer,
                (deliveries, sagas) -> handlers);
    }

    /**
     * @param service its decider, which executes the sagas if there are handlers; empty if it needs none
     * @param handlers adds the routes of the handlers and sagas; returns empty if the decider consumes all events
     */
    public ServiceRuntime(
            Participant participant,
            Contract<E> contract,
            Optional<Service<E, K, S, I, F>> service,
            Resources resources,
            Lifecycle lifecycle,
            Predicate<String> consumedByPeer,
            BiFunction<Deliveries, Route.Sagas, Optional<QueueConsumer>> handlers) {
        path = new MessagePath(participant, contract, service, resources, consumedByPeer);
        var given = handlers.apply(path.deliveries, path::deciderRoute);
        given.ifPresent(it -> path.reportDatabaseProblem(it::databaseProblem));
        consumers = new Consumers(path, given);
        this.lifecycle = lifecycle;
    }

    /** Creates a view of a running service. */
    @ApiStatus.Internal
    public ServiceRuntime(Consumers consumers, Lifecycle lifecycle) {
        path = consumers.path;
        this.consumers = consumers;
        this.lifecycle = lifecycle;
    }

    /** Lets the monitor see the deadlines and the queues, and the deadlines wait for the queues. Call it before the start. */
    public void reportTo(ProgressMonitor progress, OpenDeliveries open) {
        consumers.reportTo(progress, open, RestoreStatus.NONE);
    }

    @ApiStatus.Internal
    public boolean isPaused() {
        return consumers.isPaused();
    }

    @SuppressWarnings("unchecked") // the path was created for this service
    public Commands<I, S> commands() {
        return (Commands<I, S>) path.commands();
    }

    public void open() {
        path.open();
    }

    public @Nullable String databaseTrouble() {
        return path.databaseTrouble();
    }

    public boolean isMigrating() {
        return path.isMigrating();
    }

    public CompletableFuture<Void> databaseRefused() {
        return path.databaseRefused();
    }

    public @Nullable String listenerTrouble() {
        return consumers.listenerTrouble();
    }

    public @Nullable String awaitConsuming(Duration timeout) throws InterruptedException {
        return consumers.awaitConsuming(timeout);
    }

    public boolean lacksTopology() {
        return consumers.lacksTopology();
    }

    public boolean isPublishing() {
        return path.isPublishing();
    }

    public List<String> refusals() {
        return path.refusals();
    }

    public void relay(List<Message> messages) {
        path.relay(messages);
    }

    /** @deprecated Sagas have a {@link Route}. */
    @Deprecated
    public void decide(Delivery delivery, Heard event, Span span, Routed routed) {
        RoutedAdapter.decide(
                path.deciderRoute(new Recipient(path.participant, routed.handler()), path.participant.queue()),
                delivery,
                event,
                span,
                routed);
    }

    public void expectDeadline() {
        path.expectDeadline();
    }

    public boolean isAtRest() {
        return path.isAtRest();
    }

    public Forecast.Trial dryRun() {
        return path.dryRun();
    }

    /** Handles dead letters and rolls it back; the reason of each that fails. */
    public Future<List<String>> rehearse(List<DeadLetter> letters) {
        return dryRun().of(letters);
    }

    public Optional<Dependency> dependency() {
        return path.dependency();
    }

    public Condition condition() {
        return consumers.condition();
    }

    public boolean isAlive() {
        return path.isAlive();
    }

    public void migrate() throws InterruptedException {
        path.migrate();
    }

    /**
     * Starts everything in the background and returns at once: nothing needs to be up yet.
     *
     * @param prepared called once the tables are there
     */
    public void start(Waits.Task prepared) {
        Engine.startMessagePath(lifecycle, consumers, prepared, () -> {});
    }

    public TableOwner owner() {
        return path.owner();
    }

    /** Stops taking, finishes what was taken, publishes what was said, and leaves. Blocks for less than 18 seconds, usually for none. */
    public void stop() throws InterruptedException {
        lifecycle.stop();
        // The released constructors take connections that the caller has started.
        path.links().publishing().close();
        path.links().consuming().close();
    }
}
