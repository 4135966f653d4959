package dev.warren.internal.starter;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A table in memory. It shows what is committed and what the caller's transaction wrote. Thread-safe.
 *
 * @param <T> what a framework needs to know whether a change is committed
 */
public final class TransactionalTable<E, T> {
    /** An application may also run with Warren disabled outside a test, where nothing clears the recording. */
    private static final int LIMIT = 10_000;

    /** Follows the transactions of a framework. */
    public interface Framework<T> {
        /** Makes a change part of the caller's transaction. Without one, it is committed at once. */
        T join(Runnable rolledBack);

        /** Tests whether a change is committed, or belongs to the caller's transaction and can still commit. */
        Predicate<T> visibleToCaller();
    }

    /** @param entry null for a cancellation */
    private record Change<E, T>(UUID id, @Nullable E entry, T transaction) {}

    private final Framework<T> framework;
    private final SequencedMap<Object, Change<E, T>> changes = new LinkedHashMap<>();

    TransactionalTable(Framework<T> framework) {
        this.framework = framework;
    }

    /** Returns the id of the new entry. */
    UUID add(E entry) {
        var id = UUID.randomUUID();
        append(id, entry);
        return id;
    }

    void cancel(UUID id) {
        append(id, null);
    }

    private synchronized void append(UUID id, @Nullable E entry) {
        var key = new Object();
        changes.put(key, new Change<>(id, entry, framework.join(() -> remove(key))));
        if (changes.size() > LIMIT) {
            changes.pollFirstEntry();
        }
    }

    private synchronized void remove(Object key) {
        changes.remove(key);
    }

    synchronized void clear() {
        changes.clear();
    }

    /** Returns the entries by id, oldest first. */
    synchronized Map<UUID, E> visible() {
        Predicate<T> isVisible = framework.visibleToCaller();
        var entries = new LinkedHashMap<UUID, E>();
        for (var change : changes.values()) {
            if (isVisible.test(change.transaction())) {
                entries.compute(change.id(), (id, before) -> change.entry());
            }
        }
        return entries;
    }
}
