package dev.warren.internal.consume;

import java.util.List;
import java.util.stream.Stream;

/** The {@link Dispatcher}'s rules for a decoded delivery for which this instance has a handler. */
sealed interface Dispatch {

    /** Its only handler takes it from this queue. */
    record Handle() implements Dispatch {}

    /** Another instance has the unnamed handler of its type. */
    record LeaveToPeer() implements Dispatch {}

    /** Copies go to other queues first. Then the handler of this queue takes it, if there is one. */
    record Forward(List<Destination> destinations, InboxEntry entry) implements Dispatch {}

    /** What is committed to the inbox with the copies, so that a duplicate is not forwarded again. */
    enum InboxEntry {
        /** A handler records the event. */
        NONE,
        EVENT,
        /** Of the instances that catch up at once, only those with the same handlers may skip each other's copies. */
        EVENT_AND_DESTINATIONS
    }

    enum Origin {
        /** Each handler's queue is bound to it. */
        EVENT,
        /** A plain message, or one under an alias. It reaches only one queue. */
        FOREIGN,
        /** A past event that was sent to a queue. */
        REPLAY,
        /** A past event that this instance reads from the journal, for its own handlers. */
        CATCH_UP
    }

    /** For whom the delivery is meant, by its queue or its header. */
    enum Target {
        ALL_HANDLERS,
        UNNAMED_HANDLER,
        NAMED_HANDLER
    }

    /**
     * @param hasUnnamed whether this instance has an unnamed handler for the type
     * @param local the handlers in this instance that need the delivery but consume other queues
     * @param peers the handlers of the type that only other instances have
     */
    static Dispatch decide(
            Origin origin, Target target, boolean hasUnnamed, List<Destination> local, List<Destination> peers) {
        boolean concernsPeers = origin != Origin.CATCH_UP && target != Target.NAMED_HANDLER;
        if (concernsPeers && peers.stream().anyMatch(it -> it.recipient().name() == null)) {
            return new LeaveToPeer();
        }
        boolean peersLackCopy = !hasUnnamed || (target == Target.ALL_HANDLERS && origin != Origin.EVENT);
        var destinations = concernsPeers && peersLackCopy
                ? Stream.concat(local.stream(), peers.stream()).toList()
                : local;
        // Past events are forwarded even without a destination, which keeps them in order.
        if (destinations.isEmpty() && (origin == Origin.EVENT || origin == Origin.FOREIGN)) {
            return new Handle();
        }
        if (hasUnnamed || target == Target.NAMED_HANDLER) {
            return new Forward(destinations, InboxEntry.NONE);
        }
        return new Forward(
                destinations, origin == Origin.CATCH_UP ? InboxEntry.EVENT_AND_DESTINATIONS : InboxEntry.EVENT);
    }
}
