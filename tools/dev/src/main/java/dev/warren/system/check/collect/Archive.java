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

/** The evidence of a system of any size, row by row instead of all at once. For one thread. */
interface Archive extends AutoCloseable {

    /**
     * Hands out every event that the journal keeps, in the order of telling.
     *
     * @return from when on it keeps them all; empty if always
     */
    Optional<Instant> events(Consumer<Event> each);

    /** Rows of the books in the order of ids ({@link Rows#BY_ID}): orders by theirs, accounts by the user, all else by the order, those for none first. */
    <T> Iterator<T> rows(Class<T> type);

    /** Returns whether the ledger of the payment's provider was read, so that it is a fault if entries are missing. */
    default boolean hasLedgerOf(Payment payment) {
        return true;
    }

    /** For each user, in their order, one reservation for the total of all that hold credit. */
    Iterator<Reservation> spending();

    List<Recipient> recipients(Set<UUID> users);

    /** The types that each service is bound to. */
    Map<String, Set<String>> hears();

    /** What a service has handled, by the last eight bytes of the ids. */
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

    /** What there is once, or few of; of the orders only those that share their id, or user and idempotency key, with another. */
    Evidence rest();

    /** The same rows, and whoever waits sees how many of them were read. */
    default <T> Iterator<T> shown(Iterator<T> rows, String name, long count) {
        return rows;
    }

    @Override
    void close();
}
