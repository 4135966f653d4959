package dev.warren.internal.consume;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.Dispatch.Origin;
import dev.warren.internal.consume.Dispatch.Target;
import dev.warren.internal.consume.FailedMessages.Failure;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.ReceivedEvent;
import dev.warren.internal.events.Replays;
import dev.warren.internal.events.UnreadableMessageException;
import dev.warren.internal.events.VersionsHeader;
import dev.warren.internal.jdbc.Schema;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Versions;
import dev.warren.messaging.Retries;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes every decision about a delivery, which {@link Deliveries} then performs. It also reports a delivery that has
 * waited long for another instance. Never blocks. Thread-safe.
 */
record Dispatcher(
        Participant service,
        RouteTable table,
        PeerRouting peers,
        HandlerVersions versions,
        RequiredOrder order,
        EventMessages<?> messages) {
    private static final Failure FOR_PEER = Failure.postponed("another instance has its handler");
    private static final String ADD_VERSION =
            "Release it with a handler or an upcast for this version, and then redrive the event";

    /** Decodes a delivery, unless it is skipped or left to another instance. */
    Action decode(String queue, Delivery delivered) {
        if (Replays.run(delivered.properties()).isPresent() && !service.catchesUp()) {
            return forUnwantedReplay(queue, delivered);
        }
        Delivery delivery = messages.identified(delivered);
        String type = UnknownTypes.typeOf(delivery);
        boolean isUnknown = type != null && !service.consumes().contains(type);
        List<String> others = type == null ? List.of() : versions.consumedInstead(queue, delivery, type);
        if (type != null && !others.isEmpty()) {
            return forOtherVersion(queue, delivery, type, others);
        }
        if (isUnknown && isUnwanted(queue, delivery)) {
            return new Action.SkipOtherVersion(delivery);
        }
        // A decider's contract may be able to read a type that only a newer release consumes.
        Optional<Action> postponed =
                isUnknown && table.hasRouteForAllTypes() ? postponement(queue, delivery) : Optional.empty();
        if (postponed.isPresent()) {
            return postponed.get();
        }
        ReceivedEvent event;
        try {
            event = messages.read(delivery.properties(), delivery.body());
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
            return forUnreadable(queue, delivery, isUnknown, e);
        }
        return Redeliveries.needsCopy(delivery) ? new Action.Replace(delivery) : new Action.Decoded(delivery, event);
    }

    /** Returns whether a message of a type that no handler consumes is owed to none. */
    private boolean isUnwanted(String queue, Delivery delivery) {
        Recipient recipient = table.recipient(queue, delivery);
        return (isStray(delivery) || versions.isSentAs(service.consumes(), recipient, delivery))
                && !peers.mayHandle(recipient, delivery)
                && !peers.mayRead(delivery);
    }

    /** A routing key that is an alias is wanted, so such a message must become a dead letter if it is unreadable. */
    private boolean isStray(Delivery delivery) {
        return UnknownTypes.isStray(service, delivery)
                && !messages.isAlias(delivery.envelope().getRoutingKey());
    }

    /** Decides about an event that its handler consumes only in other versions, whatever the other handlers do. */
    private Action forOtherVersion(String queue, Delivery delivery, String type, List<String> consumed) {
        Recipient recipient = table.recipient(queue, delivery);
        var returning = table.ofQueue(queue).flatMap(route -> route.returning(delivery));
        // The empty name is that of the unnamed handler, whereas null would also match the named ones.
        if (peers.mayHandle(new Recipient(service, Objects.requireNonNullElse(recipient.name(), "")), delivery)) {
            return leaveToPeer(queue, delivery, returning);
        }
        if (versions.isSentAs(consumed, recipient, delivery)) {
            return new Action.SkipOtherVersion(delivery);
        }
        Optional<Failure> postponement = UnknownTypes.postponement(delivery);
        if (postponement.isPresent()) {
            return new Action.Postpone(delivery, postponement.get(), returning);
        }
        String reason =
                "%s does not consume %s: it consumes %s. %s".formatted(recipient.label(), type, consumed, ADD_VERSION);
        if (VersionsHeader.read(delivery.properties()).stream().anyMatch(consumed::contains)) {
            reason += ". It may also have been sent in a consumed version, so discard this copy if that one was handled"
                    + pairingRemedy(delivery);
        }
        return new Action.Fail(delivery, Outcome.Failed.permanent(reason));
    }

    private Action forUnreadable(String queue, Delivery delivery, boolean isUnknown, Throwable thrown) {
        if (peers.mayRead(delivery)) {
            return leaveToPeer(queue, delivery, Optional.empty());
        }
        if (UnknownTypes.typeOf(delivery) == null && isStray(delivery)) {
            return new Action.SkipOtherVersion(delivery);
        }
        Optional<Action> postponed = isUnknown ? postponement(queue, delivery) : Optional.empty();
        return postponed.orElseGet(() -> {
            Throwable failure = isUnknown && thrown instanceof UnreadableMessageException
                    ? new UnreadableMessageException(withRemedy(String.valueOf(thrown.getMessage()), queue, delivery))
                    : thrown;
            return new Action.Fail(delivery, Outcome.Failed.thrown(failure, Retries.DEFAULT));
        });
    }

    /** Finds the handlers of a decoded event. */
    Action route(String queue, Delivery delivery, ReceivedEvent event) {
        boolean isReplay = Replays.run(delivery.properties()).isPresent();
        // A CloudEvent in structured mode states its type only in its body.
        List<String> others = UnknownTypes.typeOf(delivery) == null
                ? versions.consumedInstead(queue, delivery, event.type())
                : List.of();
        if (!others.isEmpty()) {
            return forOtherVersion(queue, delivery, event.type(), others);
        }
        var routes = receivers(queue, delivery, event.type(), isReplay);
        if (routes.isEmpty()) {
            return withoutHandler(queue, delivery, event, isReplay);
        }
        var here = routes.stream()
                .filter(it -> !table.hasOwnQueue(it) || it.queue().equals(queue))
                .findFirst();
        var local = routes.stream()
                .filter(it -> here.filter(it::equals).isEmpty())
                .map(it -> new Destination(it.recipient(), it.queue()))
                .toList();
        var ofPeers = peers.sharing(delivery, event.type());
        // Recognizing a foreign message can take a second parse, and matters only for peers.
        Origin origin = isReplay
                ? table.isCopy(delivery) ? Origin.REPLAY : Origin.CATCH_UP
                : !ofPeers.isEmpty() && messages.isForeign(delivery) ? Origin.FOREIGN : Origin.EVENT;
        return switch (Dispatch.decide(
                origin, target(queue, delivery), table.unnamed(event.type()).isPresent(), local, ofPeers)) {
            case Dispatch.Handle handle -> handle(delivery, event, here.orElseThrow());
            case Dispatch.LeaveToPeer leave -> leaveToPeer(queue, delivery, Optional.empty());
            case Dispatch.Forward(var destinations, var entry) -> {
                UUID inboxId = switch (entry) {
                    case NONE -> null;
                    case EVENT -> event.id();
                    case EVENT_AND_DESTINATIONS -> forwardedId(event, destinations);
                };
                yield forward(delivery, event, destinations, inboxId, here);
            }
        };
    }

    private Action forward(
            Delivery delivery,
            ReceivedEvent event,
            List<Destination> destinations,
            @Nullable UUID inboxId,
            Optional<Route> here) {
        boolean isSecondCopy = here.filter(it -> versions.isSecondCopy(it.recipient(), delivery))
                .isPresent();
        Optional<Action> parked =
                isSecondCopy ? Optional.empty() : here.flatMap(it -> parkIfDoubtful(delivery, event, it));
        if (parked.isEmpty()) {
            return new Action.Forward(delivery, event, destinations, inboxId, here, isSecondCopy);
        }
        if (destinations.isEmpty()) {
            return parked.get();
        }
        // The others must still get the event, so this handler gets a copy too, and parks that.
        Stream<Destination> own = here.stream().map(it -> new Destination(it.recipient(), it.queue()));
        List<Destination> all = Stream.concat(destinations.stream(), own).toList();
        return new Action.Forward(delivery, event, all, inboxId, Optional.empty(), /* isSecondCopy= */ false);
    }

    /** Returns empty unless the handler may also get the event in an older version. */
    private Optional<Action> parkIfDoubtful(Delivery delivery, ReceivedEvent event, Route route) {
        for (String older : VersionsHeader.older(delivery.properties())) {
            if (mayGetToo(route.recipient(), older, event.type(), delivery)) {
                String doubt = VersionsHeader.isPaired(delivery.properties())
                        ? "This event was also sent as %s while the versions of its handler were changing"
                                .formatted(older)
                        : "An event of this subject was also sent as %s, and the publisher has not paired the versions"
                                .formatted(older);
                String reason = doubt + ", so it could take effect twice. Discard this copy if the event was handled in"
                        + " that version, and otherwise redrive it" + pairingRemedy(delivery);
                return Optional.of(new Action.Fail(delivery, Outcome.Failed.permanent(reason)));
            }
        }
        return Optional.empty();
    }

    private static String pairingRemedy(Delivery delivery) {
        return VersionsHeader.isUnpaired(delivery.properties())
                ? ". Have the publisher send each event in every version, with equal values in the fields that they"
                        + " share, and an event that has only one version in its own transaction"
                : "";
    }

    private Action handle(Delivery delivery, ReceivedEvent event, Route route) {
        if (versions.isSecondCopy(route.recipient(), delivery)) {
            return new Action.Handle(delivery, event, route, /* isSecondCopy= */ true);
        }
        Optional<Action> parked = parkIfDoubtful(delivery, event, route);
        if (parked.isPresent()) {
            return parked.get();
        }
        if (!order.isMissing(route.recipient(), event, delivery.properties()) || messages.isForeign(delivery)) {
            return new Action.Handle(delivery, event, route, /* isSecondCopy= */ false);
        }
        String reason =
                ("%s is ordered in %s, but its publisher has sent it without an order. Set ordered = true on the"
                                + " publisher's class, or remove it here. A redrive handles this event in no particular order")
                        .formatted(event.type(), service.name());
        return new Action.Fail(delivery, Outcome.Failed.permanent(reason));
    }

    /** A redrive ends the doubt about an upcast. This copy is the only one if an earlier release skipped the older. */
    private boolean mayGetToo(Recipient handler, String older, String type, Delivery delivery) {
        return table.named(handler.name(), older).isPresent()
                ? table.afterUpcasts(older).equals(table.afterUpcasts(type))
                        && !Headers.of(delivery.properties()).containsKey(FailedMessages.REDRIVEN)
                : peers.declare(handler, older);
    }

    private Action withoutHandler(String queue, Delivery delivery, ReceivedEvent event, boolean isReplay) {
        String type = event.type();
        if (isReplay && !table.routes(type).isEmpty()) {
            // The handlers of the type have reserved queues, or the message names another one.
            return forUnwantedReplay(queue, delivery);
        }
        Recipient recipient = table.recipient(queue, delivery);
        return postponement(queue, delivery).orElseGet(() -> {
            String problem = noHandler(recipient.label(), type);
            String name = recipient.name();
            if (name != null && !table.hasHandler(name)) {
                return new Action.Fail(delivery, Outcome.Failed.permanent(problem + ". " + forMissingName(recipient)));
            }
            boolean needsBinding =
                    table.routes(type).stream().anyMatch(it -> it.queue().equals(queue));
            String reason = needsBinding ? problem : withRemedy(problem, queue, delivery);
            return new Action.Fail(delivery, Outcome.Failed.permanent(reason));
        });
    }

    /** The hash includes the label. With the old one, a second failure would add a row instead of reopening this one. */
    private String forMissingName(Recipient recipient) {
        return """
                Start an instance that has this handler and redrive the event, or discard it if the handler was \
                removed. If it was renamed to NEW, run this in Warren's schema, and then redrive: \
                update /*warren.*/dead_letters set handler = '%1$sNEW', \
                body_hash = sha256(convert_to('%1$sNEW ', 'UTF8') || body) \
                where handler = '%2$s' and status = 'PARKED'""".replace(Schema.MARKER, "").formatted(Recipient.labelPrefix(service), recipient.label());
    }

    private Target target(String queue, Delivery delivery) {
        if (table.recipient(queue, delivery).name() != null) {
            return Target.NAMED_HANDLER;
        }
        return table.isAddressed(queue, delivery) ? Target.UNNAMED_HANDLER : Target.ALL_HANDLERS;
    }

    private UUID forwardedId(ReceivedEvent event, List<Destination> handlers) {
        String queues = handlers.stream().map(Destination::queue).sorted().collect(Collectors.joining(" "));
        return new Recipient(service, queues).inboxId(event.id());
    }

    /**
     * Each handler normally gets its own copy from the broker. The service's queue also gets events for other queues:
     * from the journal, from a release in which the type had a default handler, and from bindings made by hand.
     */
    private List<Route> receivers(String queue, Delivery delivery, String type, boolean isReplay) {
        String name = table.recipient(queue, delivery).name();
        var owner = table.ofReservedQueue(delivery, type);
        if (name != null || owner.isPresent()) {
            return table.named(name, type).filter(it -> name != null).or(() -> owner).stream()
                    .toList();
        }
        var all = table.routes(type).stream()
                .filter(it -> !service.routes().isReturnQueue(it.queue()))
                .toList();
        // No handler's queue is bound to the publishers of plain messages and aliases.
        boolean isOnlyCopy = isReplay || (all.size() > 1 && messages.isForeign(delivery));
        return table.unnamed(type)
                .filter(it -> table.isAddressed(queue, delivery) || (!table.hasOwnQueue(it) && !isOnlyCopy))
                .map(List::of)
                .orElse(all);
    }

    /** Returns empty unless another instance or a newer release may have the handler. */
    private Optional<Action> postponement(String queue, Delivery delivery) {
        var returning = table.ofQueue(queue).flatMap(route -> route.returning(delivery));
        return peers.mayHandle(table.recipient(queue, delivery), delivery)
                ? Optional.of(leaveToPeer(queue, delivery, returning))
                : UnknownTypes.postponement(delivery).map(it -> new Action.Postpone(delivery, it, returning));
    }

    /** A retry or a redrive of a past event can reach any instance. */
    private Action forUnwantedReplay(String queue, Delivery delivery) {
        boolean mayBeFromJournal = service.catchesUp() && !table.isCopy(delivery);
        return !mayBeFromJournal && peers.mayHandle(table.recipient(queue, delivery), delivery)
                ? leaveToPeer(queue, delivery, Optional.empty())
                : new Action.IgnoreReplay(delivery);
    }

    private Action leaveToPeer(String queue, Delivery delivery, Optional<ReturningMessage> returning) {
        if (queue.equals(service.queue()) && peers.passesOn(table.recipient(queue, delivery), delivery)) {
            return new Action.PassOn(delivery);
        }
        peers.reportIfLate(delivery);
        return new Action.Postpone(delivery, FOR_PEER, returning);
    }

    private String withRemedy(String reason, String queue, Delivery delivery) {
        String type = String.valueOf(UnknownTypes.typeOf(delivery));
        if (!service.consumes().contains(type)
                && service.consumes().stream().anyMatch(it -> Versions.areSameEvent(it, type))) {
            return reason + ". " + ADD_VERSION;
        }
        return UnknownTypes.howToUnbind(delivery, queue)
                .map(it -> reason + ". " + it)
                .orElse(reason);
    }

    static String noHandler(String recipient, String type) {
        return "%s has no handler for %s".formatted(recipient, type);
    }
}
