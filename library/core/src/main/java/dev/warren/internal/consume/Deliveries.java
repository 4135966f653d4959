package dev.warren.internal.consume;

import dev.warren.internal.amqp.ConsumerGate;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.journal.CatchUp;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The one path of a service's consumed events. Each delivery enters here, goes to its {@link Route}, and is acknowledged,
 * retried, postponed or parked according to the {@link Outcome}. Thread-safe, but add all routes before the first delivery.
 */
public final class Deliveries {

    private final ServiceContext context;
    private final Background background;
    private final MessageMeters meters;
    private final Acknowledgements acknowledgements;
    private final Outages outages;
    private final MessageCopies copies;
    private final Settlement settlement;
    private final Router router;
    private QueueReader.Gate gate = QueueReader.Gate.OPEN;

    public Deliveries(
            ServiceContext context,
            EventMessages<?> messages,
            UnknownTypes unknownTypes,
            MessagingConfiguration configuration,
            MeterRegistry registry,
            Background background) {
        this.context = context;
        this.background = background;
        meters = new MessageMeters(registry, context.service());
        acknowledgements = new Acknowledgements(background, configuration.prefetch());
        outages = new Outages(context);
        copies = new MessageCopies(
                context, outages, background, configuration.outbox().claimAge());
        settlement = new Settlement(context, background, acknowledgements, copies, meters);
        router = new Router(
                context,
                messages,
                unknownTypes,
                settlement,
                new Redeliveries(context, outages, background, acknowledgements));
    }

    /** Returns the latest attempt that ended in a retry or a dead letter. */
    public Optional<Outcome.Failed> lastFailure() {
        return settlement.lastFailure();
    }

    /** Creates the {@link #gate} of the consumers. Call it before any of them starts. */
    public ConsumerGate suspendDuringOutages(BooleanSupplier isOutageKnown, ConsumerGate.Probe probe) {
        var created = new ConsumerGate(isOutageKnown, probe, acknowledgements::unfinished);
        gate = created;
        return created;
    }

    /** Lets messages wait for the handlers of other instances. */
    public void shareWith(InstanceDeclarations instances) {
        router.peers.shareWith(instances);
    }

    public RequiredOrder requiredOrder() {
        return router.order;
    }

    /** Describes the messages that wait for the handler of another instance. */
    public Optional<String> waitingForInstance() {
        return router.peers.waiting();
    }

    public QueueReader.Gate gate() {
        return gate;
    }

    public void add(String type, Route route) {
        router.table.add(type, route);
    }

    /** @param newestTypes the type that each old version has after all upcasts */
    public void addUpcasts(Map<String, String> newestTypes) {
        router.table.addUpcasts(newestTypes);
    }

    /** Adds the decider of a service that has no handlers. */
    public void addForAllTypes(Route route) {
        router.table.addForAllTypes(route);
    }

    public List<Route> routes(String type) {
        return List.copyOf(router.table.routes(type));
    }

    /** Takes a delivery from one of the service's queues. Never blocks. */
    public void receive(String queue, Delivery delivery) {
        acknowledgements.expect(delivery, false);
        router.route(queue, delivery);
    }

    /** Takes the journal's entries while the service catches up. */
    public CatchUp.Handler journal() {
        return new CatchUp.Handler() {
            @Override
            public void receive(Delivery delivery) {
                acknowledgements.expect(delivery, true);
                router.route(context.service().queue(), delivery);
            }

            @Override
            public void skip(Delivery delivery, Runnable acknowledged) {
                acknowledgements.expect(delivery, true);
                acknowledgements.finish(delivery, acknowledged);
            }
        };
    }

    public RetryQueueMigration retryQueueMigration(ReconnectingConnection link) {
        return new RetryQueueMigration(context, copies, link);
    }

    public Trial dryRun() {
        return new DryRun(context.transactions(), router);
    }

    /** Returns how many messages this instance has postponed, and will return to the queue within seconds. */
    public int postponed(String queue) {
        return copies.postponed(queue);
    }

    public Outages outages() {
        return outages;
    }

    public MessageMeters meters() {
        return meters;
    }

    /** Sends the waiting acknowledgements on the calling thread. */
    public void acknowledge() {
        acknowledgements.send();
    }

    /** Stores and acknowledges what the routes have settled. The broker requeues the rest. Blocks for up to three seconds. */
    public void close() throws InterruptedException {
        outages.stop();
        background.close(this::acknowledge);
    }
}
