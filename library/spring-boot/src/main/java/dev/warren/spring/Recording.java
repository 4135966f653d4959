package dev.warren.spring;

import dev.warren.recording.MemoryTable;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A table in memory. It shows what is committed and what the caller's transaction wrote. Thread-safe. */
final class Recording<E> implements MemoryTable<E> {

    /** An application may also run with Warren disabled outside a test, where nothing clears the recording. */
    private static final int LIMIT = 10_000;

    private final SequencedSet<Change> changes = new LinkedHashSet<>();

    private final class Change {
        final UUID id;

        /** Null for a cancellation. */
        final @Nullable E entry;

        final TransactionOutcome outcome = new TransactionOutcome(() -> remove(this));

        Change(UUID id, @Nullable E entry) {
            this.id = id;
            this.entry = entry;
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
        change.outcome.follow();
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

    @Override
    public synchronized Map<UUID, E> visible() {
        Set<TransactionSynchronization> own = stepsThatCanStillCommit();
        var entries = new LinkedHashMap<UUID, E>();
        for (Change change : changes) {
            if (change.outcome.isCommitted() || own.contains(change.outcome)) {
                entries.compute(change.id, (id, before) -> change.entry);
            }
        }
        return entries;
    }

    /** A service that fails inside a {@code @Transactional} test only marks the test's transaction for rollback. */
    private static Set<TransactionSynchronization> stepsThatCanStillCommit() {
        boolean isRollbackOnly = TransactionSynchronizationManager.getResourceMap().values().stream()
                .anyMatch(it -> it instanceof ResourceHolderSupport holder && holder.isRollbackOnly());
        return TransactionSynchronizationManager.isSynchronizationActive() && !isRollbackOnly
                ? new HashSet<>(TransactionSynchronizationManager.getSynchronizations())
                : Set.of();
    }
}
