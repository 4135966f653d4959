package dev.warren.internal.consume;

import dev.warren.internal.amqp.ConsumerGate;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.internal.journal.CatchUp;
import dev.warren.internal.support.Participant;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.Span;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * The one path of a service's consumed events. Each delivery enters here, goes to its {@link Route}, and is acknowledged,
 * retried, postponed or parked according to the {@link Outcome}. Thread-safe, but add all routes before the first delivery.
 */
public final class Deliveries {

    public final RouteTable table;
    private final ServiceContext context;
    private final Background background;
    private final MessageMeters meters;
    private final Acknowledgements acknowledgements;
    private final Outages outages;
    private final MessageCopies copies;
    private final Settlement settlement;
    private final Redeliveries redeliveries;
    private final Dispatcher dispatcher;
    private QueueReader.Gate gate = QueueReader.Gate.OPEN;

    public Deliveries(
            ServiceContext context,
            EventMessages<?> messages,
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
        redeliveries = new Redeliveries(context, outages, background, acknowledgements);
        Participant service = context.service();
        table = new RouteTable(service);
        dispatcher = new Dispatcher(
                service,
                table,
                new PeerRouting(service),
                new HandlerVersions(service, table),
                new RequiredOrder(service),
                messages);
    }

    /** Takes a delivery from one of the service's queues, on the connection's thread. Never blocks. */
    public void receive(String queue, Delivery delivery) {
        acknowledgements.expect(delivery, false);
        perform(queue, dispatcher.decode(queue, delivery));
    }

    /** An ordinary event takes the first two cases, one after the other. */
    private void perform(String queue, Action action) {
        switch (action) {
            case Action.Decoded(var delivery, var event) ->
                redeliveries.afterCopies(delivery, () -> perform(queue, dispatcher.route(queue, delivery, event)));
            case Action.Handle(var delivery, var event, var route, var isSecondCopy) ->
                route.execute(incoming(route, delivery, event, isSecondCopy));
            case Action.Forward(var delivery, var event, var destinations, var inboxId, var route, var isSecondCopy) ->
                settlement.forward(
                        delivery, destinations, inboxId, route.map(it -> incoming(it, delivery, event, isSecondCopy)));
            case Action.IgnoreReplay(var delivery) -> settlement.skip(delivery, meters.replaysLeftAlone);
            case Action.SkipOtherVersion(var delivery) -> settlement.skip(delivery, meters.duplicates);
            case Action.Fail(var delivery, var failure) -> settlement.fail(source(queue, delivery), failure);
            case Action.PassOn(var delivery) -> settlement.passOn(source(queue, delivery));
            case Action.Postpone(var delivery, var reason, var returning) ->
                settlement.postpone(source(queue, delivery), reason, returning);
            case Action.Replace(var delivery) -> {
                Recipient recipient = table.recipient(queue, delivery);
                redeliveries.replace(delivery, recipient, returnQueue(queue), table.isAddressed(queue, delivery));
            }
        }
    }

    private IncomingEvent incoming(Route route, Delivery delivery, ReceivedEvent event, boolean isSecondCopy) {
        Span span = context.machine().tracing().processing(route.queue(), delivery);
        UUID inboxId = route.recipient().inboxId(event.id());
        return new IncomingEvent(route, delivery, event, inboxId, span, settlement, isSecondCopy);
    }

    private Settlement.Source source(String queue, Delivery delivery) {
        Span span = context.machine().tracing().processing(queue, delivery);
        return new Settlement.Source(table.recipient(queue, delivery), returnQueue(queue), delivery, span);
    }

    /** The queue of an earlier release may no longer be bound. */
    private String returnQueue(String queue) {
        Participant service = context.service();
        return service.queues().containsKey(queue) ? queue : service.queue();
    }

    public ServiceContext context() {
        return context;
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
        dispatcher.peers().shareWith(instances);
        dispatcher.versions().shareWith(instances);
    }

    public RequiredOrder requiredOrder() {
        return dispatcher.order();
    }

    /** Describes the messages that wait for the handler of another instance. */
    public Optional<String> waitingForInstance() {
        return dispatcher.peers().waiting();
    }

    public QueueReader.Gate gate() {
        return gate;
    }

    /** Adds the decider of a service that has no handlers. */
    public void addForAllTypes(Route route) {
        table.addForAllTypes(route);
    }

    public List<Route> routes(String type) {
        return List.copyOf(table.routes(type));
    }

    /** Takes the journal's entries while the service catches up. */
    public CatchUp.Handler journal() {
        return new CatchUp.Handler() {
            @Override
            public void receive(Delivery delivery) {
                acknowledgements.expect(delivery, true);
                String queue = context.service().queue();
                perform(queue, dispatcher.decode(queue, delivery));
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
        return new DryRun(context.transactions(), dispatcher, settlement);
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
