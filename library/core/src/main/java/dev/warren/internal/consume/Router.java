package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.health.Declared;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Participant;
import dev.warren.messaging.deadletters.DeadLetter;
import io.opentelemetry.api.trace.Span;

/** Performs what the {@link Dispatcher} decides for each delivery. Thread-safe once all routes are added. */
final class Router {
    final RouteTable table;
    final PeerRouting peers;
    final RequiredOrder order;
    private final ServiceContext context;
    private final Participant service;
    private final EventMessages<?> messages;
    private final Dispatcher dispatcher;
    private final Settlement settlement;
    private final Redeliveries redeliveries;

    Router(
            ServiceContext context,
            EventMessages<?> messages,
            UnknownTypes unknownTypes,
            Settlement settlement,
            Redeliveries redeliveries) {
        this.redeliveries = redeliveries;
        this.context = context;
        this.service = context.service();
        this.messages = messages;
        peers = new PeerRouting(service);
        table = new RouteTable(service);
        order = new RequiredOrder(service);
        dispatcher = new Dispatcher(service, table, peers, order, messages, unknownTypes);
        this.settlement = settlement;
    }

    /**
     * Takes a delivery on the connection's thread; never blocks.
     *
     * @param queue the service's queue, or one of a handler
     */
    void route(String queue, Delivery delivered) {
        execute(queue, dispatcher.decide(queue, delivered));
    }

    private void execute(String queue, Action action) {
        Tracing tracing = context.machine().tracing();
        switch (action) {
            case Action.IgnoreReplay(var delivery) -> settlement.ignoreReplay(delivery);
            case Action.SkipOtherVersion(var delivery) -> settlement.skipDuplicate(delivery);
            case Action.Fail(var delivery, var failure) -> settlement.fail(source(queue, delivery), failure);
            case Action.PassOn(var delivery) -> settlement.passOn(source(queue, delivery));
            case Action.Postpone(var delivery, var reason, var returning) ->
                settlement.postpone(source(queue, delivery), reason, returning);
            case Action.Replace(var delivery) ->
                redeliveries.replace(
                        delivery,
                        table.recipient(queue, delivery),
                        returnQueue(queue),
                        table.isAddressed(queue, delivery));
            case Action.AwaitCopies(var delivery, var next) ->
                redeliveries.afterCopies(delivery, () -> execute(queue, next.get()));
            case Action.Handle(var delivery, var event, var route) ->
                route.execute(incoming(route, delivery, event, tracing));
            case Action.Forward(var delivery, var event, var destinations, var inboxId, var route) ->
                settlement.forward(
                        delivery, destinations, inboxId, route.map(it -> incoming(it, delivery, event, tracing)));
        }
    }

    /** The queue of an earlier release may no longer be bound. */
    private String returnQueue(String queue) {
        return service.queues().containsKey(queue) ? queue : service.queue();
    }

    private Settlement.Source source(String queue, Delivery delivery) {
        return new Settlement.Source(
                table.recipient(queue, delivery),
                returnQueue(queue),
                delivery,
                context.machine().tracing().processing(queue, delivery));
    }

    private IncomingEvent incoming(Route route, Delivery delivery, ReceivedEvent event, Tracing tracing) {
        Span span = tracing.processing(route.queue(), delivery);
        return new IncomingEvent(
                route, delivery, event, route.recipient().inboxId(event.id()), span, settlement::settle);
    }

    /** Returns whether only another instance has the handler of a dead letter. */
    boolean isForPeer(DeadLetter letter) {
        var recipient = Recipient.of(service, letter.handler());
        return peers.handlers(Declared.Kind.HANDLER, recipient, letter.type())
                .anyMatch(it -> recipient.name() != null || it.name().isEmpty());
    }

    /** Decodes a dead letter for a dry run. Throws what a delivery would fail with. */
    IncomingEvent decode(DeadLetter letter) {
        var delivery = messages.identified(Delivery.stored(letter.properties(), letter.body()));
        ReceivedEvent event = messages.read(delivery.properties(), delivery.body());
        // The stored type can be missing or an alias.
        Route route = table.named(Recipient.of(service, letter.handler()).name(), event.type())
                .orElseThrow(() -> new NonRetryableException(Dispatcher.noHandler(letter.handler(), event.type())));
        return incoming(route, delivery, event, Tracing.none());
    }
}
