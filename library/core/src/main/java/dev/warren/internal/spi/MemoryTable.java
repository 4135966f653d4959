package dev.warren.internal.spi;

import java.util.Map;
import java.util.UUID;

/** A table in memory that follows the transactions of the application's framework. Thread-safe. */
public interface MemoryTable<E> {

    /** Creates empty tables. */
    interface Factory {
        <E> MemoryTable<E> create();
    }

    /** Returns the id of the new entry. */
    UUID add(E entry);

    void cancel(UUID id);

    /** Returns what is committed and what the caller's transaction wrote, by id, oldest first. */
    Map<UUID, E> visible();

    void clear();
}
