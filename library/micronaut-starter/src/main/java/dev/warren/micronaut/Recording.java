package dev.warren.micronaut;

import dev.warren.recording.MemoryTable;
import io.micronaut.transaction.TransactionStatus;
import io.micronaut.transaction.support.TransactionSynchronization;
import java.sql.Connection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A table in memory. It shows what is committed and what the caller's transaction wrote. Thread-safe. */
final class Recording<E> implements MemoryTable<E> {

    /** An application may also run with Warren disabled outside a test, where nothing clears the recording. */
    private static final int LIMIT = 10_000;

    private final SequencedSet<Change> changes = new LinkedHashSet<>();
    private final Supplier<Optional<TransactionStatus<Connection>>> current;

    /** @param current returns the caller's transaction; without one, a change is committed at once */
    Recording(Supplier<Optional<TransactionStatus<Connection>>> current) {
        this.current = current;
    }

    private final class Change implements TransactionSynchronization {
        final UUID id;

        /** Null for a cancellation. */
        final @Nullable E entry;

        /** The connection of the open transaction that made the change, or null once it is committed. */
        volatile @Nullable Connection owner;

        Change(UUID id, @Nullable E entry) {
            this.id = id;
            this.entry = entry;
        }

        /** The application's after-commit listeners must see the outcome. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            owner = null;
        }

        @Override
        public void afterCompletion(Status status) {
            if (status != Status.COMMITTED) {
                remove(this);
            }
        }
    }

    @Override
    public UUID add(E entry) {
        var id = UUID.randomUUID();
        append(new Change(id, entry));
        return id;
    }

    @Override
    public void cancel(UUID id) {
        append(new Change(id, null));
    }

    private synchronized void append(Change change) {
        current.get().ifPresent(transaction -> {
            change.owner = transaction.getConnection();
            transaction.registerSynchronization(change);
        });
        changes.add(change);
        if (changes.size() > LIMIT) {
            changes.removeFirst();
        }
    }

    private synchronized void remove(Change change) {
        changes.remove(change);
    }

    @Override
    public synchronized void clear() {
        changes.clear();
    }

    @SuppressWarnings("ReferenceEquality") // a pool's proxies need not implement equals
    @Override
    public synchronized Map<UUID, E> visible() {
        // A service that fails inside a transactional test only marks the test's transaction for rollback.
        Connection own = current.get()
                .filter(transaction -> !transaction.isRollbackOnly())
                .map(TransactionStatus::getConnection)
                .orElse(null);
        var entries = new LinkedHashMap<UUID, E>();
        for (Change change : changes) {
            Connection owner = change.owner;
            if (owner == null || owner == own) {
                entries.compute(change.id, (id, before) -> change.entry);
            }
        }
        return entries;
    }
}
