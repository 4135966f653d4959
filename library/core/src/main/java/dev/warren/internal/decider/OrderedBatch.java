package dev.warren.internal.decider;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.consume.Inbox;
import dev.warren.internal.consume.IncomingEvent;
import dev.warren.internal.consume.Predecessors;
import dev.warren.internal.consume.Recipient;
import dev.warren.internal.consume.Resequencer;
import dev.warren.internal.consume.ReturningMessage;
import dev.warren.internal.support.Participant;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Folds a batch that has ordered events. It decides each after its predecessors, holds those whose turn has not come,
 * and releases the events that were held for the others. The whole batch is already in the inbox. Use each object once.
 */
final class OrderedBatch<I, S> {

    private final Connection transaction;
    private final Fold<?, S, I, ?> fold;
    private final Instant now;
    private final Inbox inbox = new Inbox();
    private final Map<UUID, BatchInput.Event<I, S>> byInboxId = new HashMap<>();
    private final Set<BatchInput<I, S>> added = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The inbox ids of the events whose predecessor is in the inbox, if only as part of this batch. */
    private final Set<UUID> ready = new HashSet<>();

    private final Set<UUID> removedFromInbox = new HashSet<>();
    private @Nullable Map<String, Instant> orderedTypes;

    OrderedBatch(Connection transaction, Fold<?, S, I, ?> fold, Instant now) {
        this.transaction = transaction;
        this.fold = fold;
        this.now = now;
    }

    static boolean isOrdered(BatchInput<?, ?> item) {
        return item instanceof BatchInput.Event<?, ?> event && event.isOrdered();
    }

    void addAll(Participant service, List<BatchInput<I, S>> items) throws SQLException {
        var byHandler = new HashMap<String, Map<UUID, BasicProperties>>();
        for (var item : items) {
            if (item instanceof BatchInput.Event<I, S> event && event.isOrdered()) {
                byInboxId.putIfAbsent(event.inboxId(), event);
                byHandler
                        .computeIfAbsent(recipient(event).name(), it -> new HashMap<>())
                        .put(event.received().id(), event.incoming().delivery().properties());
            }
        }
        for (var events : byHandler.entrySet()) {
            var recipient = new Recipient(service, events.getKey());
            new Resequencer(service, events.getKey())
                    .ready(transaction, events.getValue())
                    .forEach(it -> ready.add(recipient.inboxId(it)));
        }
        lock();
        for (var item : items) {
            add(item);
        }
        // A second copy of an event can succeed where the first has failed.
        removedFromInbox.removeAll(fold.unhandled);
        inbox.insert(transaction, removedFromInbox, now);
        for (var events : byHandler.entrySet()) {
            var recipient = new Recipient(service, events.getKey());
            var handled = events.getValue().keySet().stream()
                    .filter(it -> fold.isHandled(recipient.inboxId(it)))
                    .toList();
            if (!handled.isEmpty()) {
                fold.out.addAll(new Resequencer(service, events.getKey()).release(transaction, handled));
            }
        }
    }

    /** All at once, because two instances would deadlock if each locked its events one by one. */
    private void lock() throws SQLException {
        var ids = new ArrayList<>(byInboxId.keySet());
        byInboxId.values().stream()
                .filter(it -> !ready.contains(it.inboxId()))
                .forEach(it -> ids.addAll(predecessors(it)));
        Resequencer.lock(transaction, ids);
    }

    private void add(BatchInput<I, S> item) throws SQLException {
        if (!(item instanceof BatchInput.Event<I, S> event && event.isOrdered())) {
            fold.add(item);
            return;
        }
        if (!added.add(event)) {
            return;
        }
        List<UUID> predecessors = predecessors(event);
        for (UUID id : predecessors) {
            var inBatch = byInboxId.get(id);
            if (inBatch != null) {
                add(inBatch);
            }
        }
        var unhandled = predecessors.stream().filter(fold.unhandled::contains).toList();
        inbox.remove(transaction, unhandled);
        removedFromInbox.addAll(unhandled);
        boolean isReady = fold.isHandled(event.inboxId()) || (unhandled.isEmpty() && ready.contains(event.inboxId()));
        if (isReady || !hold(event)) {
            fold.add(event);
        }
    }

    private boolean hold(BatchInput.Event<I, S> event) throws SQLException {
        IncomingEvent incoming = event.incoming();
        if (orderedTypes == null) {
            orderedTypes = Resequencer.types(transaction);
        }
        var resequencer =
                new Resequencer(recipient(event).service(), recipient(event).name());
        Predicate<UUID> isPending = id -> byInboxId.containsKey(id)
                && !fold.isHandled(id)
                && !predecessors(event).contains(id);
        if (!resequencer.holdLocked(
                transaction, event.received().id(), incoming.delivery(), orderedTypes, isPending, now)) {
            return false;
        }
        fold.addHeld(event);
        ReturningMessage returning = incoming.route().returning(incoming).orElse(null);
        if (returning != null) {
            returning.store(transaction, now, now.plus(Resequencer.REMEMBERED));
        }
        return true;
    }

    private static List<UUID> predecessors(BatchInput.Event<?, ?> event) {
        return Predecessors.ids(event.incoming().delivery().properties()).stream()
                .map(recipient(event)::inboxId)
                .toList();
    }

    private static Recipient recipient(BatchInput.Event<?, ?> event) {
        return event.incoming().route().recipient();
    }
}
