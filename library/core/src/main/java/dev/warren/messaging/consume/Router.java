package dev.warren.messaging.consume;

import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Participant;
import dev.warren.messaging.Retries;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.consume.Dispatch.Origin;
import dev.warren.messaging.consume.Dispatch.Target;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.PlainMessages;
import dev.warren.messaging.events.Replays;
import dev.warren.messaging.events.UnreadableMessageException;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.instances.Declared;
import dev.warren.messaging.retry.FailedMessages.Failure;
import dev.warren.messaging.retry.UnknownTypes;
import dev.warren.messaging.tracing.Tracing;
import io.opentelemetry.api.trace.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decodes each delivery and finds its route. Thread-safe once all routes are added. */
final class Router {
    private static final Failure FOR_PEER = Failure.postponed("another instance has its handler");

    final PeerRouting peers;
    private final ServiceContext context;
    private final Participant service;
    private final EventMessages<?> messages;
    private final UnknownTypes unknownTypes;
    private final Settlement settlement;
    private final Redeliveries redeliveries;
    private final Map<String, List<Route>> routesByType = new HashMap<>();
    private final Map<String, Route> namedByQueue = new HashMap<>();
    private List<Route> ofOtherTypes = List.of();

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
        this.unknownTypes = unknownTypes;
        this.settlement = settlement;
    }

    void add(String type, Route route) {
        routesByType.computeIfAbsent(type, it -> new ArrayList<>()).add(route);
        if (route.recipient().name() != null) {
            namedByQueue.put(route.queue(), route);
        }
    }

    List<Route> routes(String type) {
        return routesByType.getOrDefault(type, ofOtherTypes);
    }

    void addForAllTypes(Route route) {
        ofOtherTypes = List.of(route);
    }

    /**
     * Takes a delivery on the connection's thread; never blocks.
     *
     * @param queue the service's queue, or one of a handler
     */
    void route(String queue, Delivery delivered) {
        boolean isReplay = Replays.run(delivered.properties()).isPresent();
        if (isReplay && !service.catchesUp()) {
            declineReplay(queue, delivered);
            return;
        }
        Delivery delivery = messages.identified(delivered);
        String type = UnknownTypes.typeOf(delivery);
        boolean isUnknown = type != null && !service.consumes().contains(type);
        // A decider's contract may be able to read a type that only a newer release consumes.
        if (isUnknown && !ofOtherTypes.isEmpty() && isPostponed(queue, delivery)) {
            return;
        }
        Heard event;
        try {
            event = messages.read(delivery.properties(), delivery.body());
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
            if (peers.mayRead(delivery)) {
                leaveToPeer(queue, delivery, Optional.empty());
            } else if (!isUnknown || !isPostponed(queue, delivery)) {
                Throwable failure = isUnknown && e instanceof UnreadableMessageException
                        ? new UnreadableMessageException(withRemedy(String.valueOf(e.getMessage()), queue, delivery))
                        : e;
                settlement.fail(source(queue, delivery), Outcome.Failed.thrown(failure, Retries.DEFAULT));
            }
            return;
        }
        if (Redeliveries.needsCopy(delivery)) {
            redeliveries.replace(
                    delivery, recipient(queue, delivery), returnQueue(queue), isAddressed(queue, delivery));
        } else {
            redeliveries.afterCopies(delivery, () -> dispatch(queue, delivery, event, isReplay));
        }
    }

    private void dispatch(String queue, Delivery delivery, Heard event, boolean isReplay) {
        var routes = routes(queue, delivery, event.type(), isReplay);
        if (routes.isEmpty()) {
            if (isReplay && !routes(event.type()).isEmpty()) {
                // The handlers of the type have reserved queues, or the message names another one.
                declineReplay(queue, delivery);
            } else if (!isPostponed(queue, delivery)) {
                String problem = noHandler(recipient(queue, delivery).label(), event.type());
                boolean needsBinding =
                        routes(event.type()).stream().anyMatch(it -> it.queue().equals(queue));
                String reason = needsBinding ? problem : withRemedy(problem, queue, delivery);
                settlement.fail(source(queue, delivery), new Outcome.Failed(reason, null, Retries.NONE, false));
            }
            return;
        }
        var here = routes.stream()
                .filter(it -> !hasOwnQueue(it) || it.queue().equals(queue))
                .findFirst();
        var local = routes.stream()
                .filter(it -> here.filter(it::equals).isEmpty())
                .map(it -> new Destination(it.recipient(), it.queue()))
                .toList();
        var ofPeers = peers.sharing(delivery, event.type());
        // Recognizing a foreign message can take a second parse, and matters only for peers.
        Origin origin = isReplay
                ? isCopy(delivery) ? Origin.REPLAY : Origin.CATCH_UP
                : !ofPeers.isEmpty() && messages.isForeign(delivery) ? Origin.FOREIGN : Origin.EVENT;
        Tracing tracing = context.machine().tracing();
        switch (Dispatch.decide(
                origin, target(queue, delivery), unnamed(event.type()).isPresent(), local, ofPeers)) {
            case Dispatch.Handle handle -> here.orElseThrow().execute(incoming(here.get(), delivery, event, tracing));
            case Dispatch.LeaveToPeer leave -> leaveToPeer(queue, delivery, Optional.empty());
            case Dispatch.Forward(var destinations, var entry) -> {
                UUID inboxId = switch (entry) {
                    case NONE -> null;
                    case EVENT -> event.id();
                    case EVENT_AND_DESTINATIONS -> forwardedId(event, destinations);
                };
                settlement.forward(
                        delivery, destinations, inboxId, here.map(it -> incoming(it, delivery, event, tracing)));
            }
        }
    }

    private Target target(String queue, Delivery delivery) {
        if (recipient(queue, delivery).name() != null) {
            return Target.NAMED_HANDLER;
        }
        return isAddressed(queue, delivery) ? Target.UNNAMED_HANDLER : Target.ALL_HANDLERS;
    }

    private UUID forwardedId(Heard event, List<Destination> handlers) {
        String queues = handlers.stream().map(Destination::queue).sorted().collect(Collectors.joining(" "));
        return new Recipient(service, queues).inboxId(event.id());
    }

    /**
     * Each handler normally gets its own copy from the broker. The service's queue also gets events for other queues:
     * from the journal, from a release in which the type had a default handler, and from bindings made by hand.
     */
    private List<Route> routes(String queue, Delivery delivery, String type, boolean isReplay) {
        String name = recipient(queue, delivery).name();
        var owner = ofReservedQueue(delivery, type);
        if (name != null || owner.isPresent()) {
            return named(name, type).filter(it -> name != null).or(() -> owner).stream()
                    .toList();
        }
        var all = routes(type).stream()
                .filter(it -> !service.routes().isReturnQueue(it.queue()))
                .toList();
        // No handler's queue is bound to the publishers of plain messages and aliases.
        boolean isOnlyCopy = isReplay || (all.size() > 1 && messages.isForeign(delivery));
        return unnamed(type)
                .filter(it -> isAddressed(queue, delivery) || (!hasOwnQueue(it) && !isOnlyCopy))
                .map(List::of)
                .orElse(all);
    }

    /** Also takes the retries and dead letters from a release in which another handler consumed the queue. */
    private Optional<Route> ofReservedQueue(Delivery delivery, String type) {
        return Optional.ofNullable(PlainMessages.sourceQueue(delivery.properties()))
                .map(service.routes().reserved()::get)
                .flatMap(reserved -> routes(type).stream()
                        .filter(it -> it.queue().equals(reserved.returnQueue()))
                        .findFirst());
    }

    private boolean isAddressed(String queue, Delivery delivery) {
        return !queue.equals(service.queue()) || label(delivery) != null;
    }

    private Optional<Route> unnamed(String type) {
        return named(null, type);
    }

    private Optional<Route> named(@Nullable String name, String type) {
        return routes(type).stream()
                .filter(it -> Objects.equals(name, it.recipient().name()))
                .findFirst();
    }

    private boolean hasOwnQueue(Route route) {
        return !route.queue().equals(service.queue());
    }

    private Recipient recipient(String queue, Delivery delivery) {
        if (queue.equals(service.queue())) {
            return Recipient.of(service, label(delivery));
        }
        Route named = namedByQueue.get(queue);
        return named == null ? new Recipient(service, null) : named.recipient();
    }

    /** Only the service itself can publish to its own exchange, so a header from anywhere else addresses nothing. */
    private @Nullable String label(Delivery delivery) {
        return isCopy(delivery) ? Headers.text(delivery.properties(), Recipient.HEADER) : null;
    }

    private boolean isCopy(Delivery delivery) {
        return delivery.envelope().getExchange().equals(service.ownExchange());
    }

    private boolean isPostponed(String queue, Delivery delivery) {
        var returning = Optional.ofNullable(namedByQueue.get(queue)).flatMap(route -> route.returning(delivery));
        if (peers.mayHandle(recipient(queue, delivery), delivery)) {
            leaveToPeer(queue, delivery, returning);
            return true;
        }
        var postponement = unknownTypes.postponement(delivery);
        postponement.ifPresent(it -> settlement.postpone(source(queue, delivery), it, returning));
        return postponement.isPresent();
    }

    /** A retry or a redrive of a past event can reach any instance. */
    private void declineReplay(String queue, Delivery delivery) {
        boolean mayBeFromJournal = service.catchesUp() && !isCopy(delivery);
        if (!mayBeFromJournal && peers.mayHandle(recipient(queue, delivery), delivery)) {
            leaveToPeer(queue, delivery, Optional.empty());
        } else {
            settlement.ignoreReplay(delivery);
        }
    }

    private void leaveToPeer(String queue, Delivery delivery, Optional<ReturningMessage> returning) {
        if (queue.equals(service.queue()) && peers.passesOn(recipient(queue, delivery), delivery)) {
            settlement.passOn(source(queue, delivery));
        } else {
            peers.reportIfLate(delivery);
            settlement.postpone(source(queue, delivery), FOR_PEER, returning);
        }
    }

    /** The queue of an earlier release may no longer be bound. */
    private String returnQueue(String queue) {
        return service.queues().containsKey(queue) ? queue : service.queue();
    }

    private Settlement.Source source(String queue, Delivery delivery) {
        return new Settlement.Source(
                recipient(queue, delivery),
                returnQueue(queue),
                delivery,
                context.machine().tracing().processing(queue, delivery));
    }

    private IncomingEvent incoming(Route route, Delivery delivery, Heard event, Tracing tracing) {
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
        Heard event = messages.read(delivery.properties(), delivery.body());
        // The stored type can be missing or an alias.
        Route route = named(Recipient.of(service, letter.handler()).name(), event.type())
                .orElseThrow(() -> new NonRetryableException(noHandler(letter.handler(), event.type())));
        return incoming(route, delivery, event, Tracing.none());
    }

    private static String withRemedy(String reason, String queue, Delivery delivery) {
        return UnknownTypes.howToUnbind(delivery, queue)
                .map(it -> reason + ". " + it)
                .orElse(reason);
    }

    private static String noHandler(String recipient, String type) {
        return "%s has no handler for %s".formatted(recipient, type);
    }
}
