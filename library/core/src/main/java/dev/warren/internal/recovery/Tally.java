package dev.warren.internal.recovery;

import dev.warren.internal.recovery.GapRules.Coverage;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.recovery.Gap;
import dev.warren.messaging.recovery.Recovery;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of one comparison of the journal with the database. Not thread-safe. */
final class Tally {

    /** The reasons for which an event that the database lacks is not delivered. */
    enum Skipped {
        FORGOTTEN("are older than the retention of the inbox or the dead letters, so they may have been handled"),
        UNREADABLE("have no valid id or time"),
        REPLAYED("are marked as replayed"),
        NOT_SUBSCRIBED("are from before the handler was added, or from a time when it seemed absent"),
        NOT_RUNNING("need a handler that no running instance has, although they may still be in its queue"),
        OUT_OF_ORDER("are ordered, and later events of their subject are handled or would not wait for them"),
        UNDONE("were published by work that seems undone, and that then publishes them again"),
        ERASED("are about erased persons");

        private final String description;

        Skipped(String description) {
            this.description = description;
        }
    }

    private static final int MOST_IDS = 10_000;

    private final Map<String, Long> byHandler = new TreeMap<>();
    private final Map<String, Set<UUID>> firstIds = new HashMap<>();
    private final Map<String, Long> byQueue = new HashMap<>();
    private final Map<Skipped, Map<String, Long>> skipped = new EnumMap<>(Skipped.class);
    private final Set<String> unknown = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> undoneQueues = new HashSet<>();
    private @Nullable Instant first;
    private @Nullable Instant last;
    private boolean lacksPeriod;

    void missing(Subscriber subscriber, UUID inboxId, Instant time) {
        byHandler.merge(subscriber.recipient().label(), 1L, Long::sum);
        if (byQueue.merge(subscriber.queue(), 1L, Long::sum) <= MOST_IDS) {
            firstIds.computeIfAbsent(subscriber.queue(), it -> new HashSet<>()).add(inboxId);
        }
        first = first == null || time.isBefore(first) ? time : first;
        last = last == null || time.isAfter(last) ? time : last;
    }

    void skipped(Subscriber subscriber, Skipped reason) {
        skipped.computeIfAbsent(reason, it -> new TreeMap<>())
                .merge(subscriber.recipient().label(), 1L, Long::sum);
    }

    Set<String> undoneQueues() {
        return undoneQueues;
    }

    /** What a recovery would repeat. Unlike what is unknown, it does not keep the gap open. */
    Set<String> warnings() {
        return warnings;
    }

    void lacksPeriod(String sentence) {
        lacksPeriod = true;
        unknown(sentence);
    }

    Coverage coverage(Participant service) {
        if (skipped.containsKey(Skipped.NOT_RUNNING)) {
            return Coverage.LACKS_HANDLER;
        }
        if (lacksPeriod || !Set.of(Skipped.ERASED, Skipped.UNDONE).containsAll(skipped.keySet())) {
            return Coverage.LACKS_PERIOD;
        }
        Coverage complete = service.consumes().isEmpty() ? Coverage.NOT_NEEDED : Coverage.NO_KNOWN_LIMIT;
        return unknown.isEmpty() ? complete : Coverage.LACKS_EVENTS;
    }

    void unknown(String sentence) {
        unknown.add(sentence);
    }

    /** Returns the inbox ids of the first missing events of each queue. */
    Map<String, Set<UUID>> firstIds() {
        return firstIds;
    }

    long withoutId(String queue) {
        return Math.max(0, byQueue.getOrDefault(queue, 0L) - MOST_IDS);
    }

    Recovery.Result result() {
        var all = new ArrayList<>(unknown);
        String sentence = "Events of %s that are not delivered because they %s: %s";
        skipped.forEach((reason, counts) ->
                counts.forEach((handler, count) -> all.add(sentence.formatted(handler, reason.description, count))));
        all.addAll(warnings);
        return new Recovery.Result(Collections.unmodifiableMap(byHandler), List.copyOf(all));
    }

    /** @param depths the most messages that can be waiting for each queue */
    Gap toGap(OpenGap gap, Map<String, Long> depths) {
        List<String> all = result().warnings();
        long queued = byQueue.entrySet().stream()
                .mapToLong(it -> Math.min(it.getValue(), depths.getOrDefault(it.getKey(), 0L)))
                .sum();
        return new Gap(gap.id(), gap.cause(), gap.noticedAt(), byHandler, first, last, queued, all, gap.approvedBy());
    }
}
