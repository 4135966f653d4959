package dev.warren.system.check.collect;

import dev.warren.system.check.Evidence;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Ledger.Recipient;
import dev.warren.system.check.Ledger.Reservation;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Streams the evidence of a system of any size, row by row. For one thread. */
interface Archive extends AutoCloseable {

    /**
     * Passes on every event that the journal keeps, in the order of publishing.
     *
     * @return the time since which the journal is complete; empty if it has dropped nothing
     */
    Optional<Instant> events(Consumer<Event> each);

    /**
     * Returns the rows sorted by {@link Rows#BY_ID}: orders by their id, accounts by the user, and all others by the
     * order. Rows without an order come first.
     */
    <T> Iterator<T> rows(Class<T> type);

    /** Returns whether the ledger of the payment's provider was read, so that it is a fault if entries are missing. */
    default boolean hasLedgerOf(Payment payment) {
        return true;
    }

    /** Returns one reservation for each user, with the total of those that hold credit, sorted by user. */
    Iterator<Reservation> spending();

    List<Recipient> recipients(Set<UUID> users);

    /** The types that each service is bound to. */
    Map<String, Set<String>> hears();

    /** Returns the ids of the events that a service has handled, sorted by their last eight bytes. */
    Iterator<UUID> inbox(String service);

    /**
     * Returns the events that a service is done with although {@link #inbox} lacks them: those from before it consumed
     * their type, or all that it has handled if it needs {@link HandlerInboxes}.
     */
    default Set<UUID> completedByHandlers(String service, List<Event> events) {
        return Set.of();
    }

    Set<UUID> handled(String service, Set<UUID> messages);

    /** Returns those of the messages that are dead letters, including the ones that an operator has discarded. */
    List<Parked> parked(String service, Set<UUID> messages);

    /**
     * Returns the evidence of the scope SYSTEM. It has only the orders that share their id, or their user and
     * idempotency key, with another.
     */
    Evidence rest();

    /** Returns the same rows, and shows a progress bar while they are read. */
    default <T> Iterator<T> shown(Iterator<T> rows, String name, long count) {
        return rows;
    }

    @Override
    void close();
}
