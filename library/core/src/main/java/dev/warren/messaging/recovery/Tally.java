package dev.warren.messaging.recovery;

import dev.warren.messaging.Participant;
import dev.warren.messaging.recovery.GapRules.Coverage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The result of one comparison of the journal with the database. Not thread-safe. */
final class Tally {

    /** The reasons for which an event that the database lacks is not delivered. */
    enum Skipped {
        FORGOTTEN("are older than the retention of the inbox or the dead letters, so they may have been handled"),
        UNREADABLE("have no valid id or time"),
        REPLAYED("are marked as replayed"),
        ERASED("are about erased persons");

        private final String description;

        Skipped(String description) {
            this.description = description;
        }
    }

    private final Map<String, Long> byHandler = new HashMap<>();
    private final Map<String, Long> byQueue = new HashMap<>();
    private final Map<Skipped, Long> skipped = new EnumMap<>(Skipped.class);
    private final Set<String> unknown = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> undoneQueues = new HashSet<>();
    private @Nullable Instant first;
    private @Nullable Instant last;
    private boolean lacksPeriod;

    void missing(Subscriber subscriber, Instant time) {
        byHandler.merge(subscriber.recipient().label(), 1L, Long::sum);
        byQueue.merge(subscriber.queue(), 1L, Long::sum);
        first = first == null || time.isBefore(first) ? time : first;
        last = last == null || time.isAfter(last) ? time : last;
    }

    void skipped(Skipped reason) {
        skipped.merge(reason, 1L, Long::sum);
    }

    /** Notes an event of the service that it has published, or will publish, again. */
    void undone(Subscriber subscriber) {
        undoneQueues.add(subscriber.queue());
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
        if (unknown.isEmpty() && skipped.keySet().stream().allMatch(Skipped.ERASED::equals)) {
            return service.consumes().isEmpty() ? Coverage.NOT_NEEDED : Coverage.NO_KNOWN_LIMIT;
        }
        return lacksPeriod || skipped.containsKey(Skipped.FORGOTTEN) ? Coverage.LACKS_PERIOD : Coverage.LACKS_EVENTS;
    }

    void unknown(String sentence) {
        unknown.add(sentence);
    }

    Map<String, Long> byQueue() {
        return byQueue;
    }

    /** @param depths the most messages that can be waiting for each queue */
    Gap toGap(OpenGap gap, Map<String, Long> depths) {
        var all = new ArrayList<>(unknown);
        skipped.forEach((reason, count) ->
                all.add("Events that are not delivered because they %s: %s".formatted(reason.description, count)));
        all.addAll(warnings);
        long queued = byQueue.entrySet().stream()
                .mapToLong(it -> Math.min(it.getValue(), depths.getOrDefault(it.getKey(), 0L)))
                .sum();
        return new Gap(gap.id(), gap.cause(), gap.noticedAt(), byHandler, first, last, queued, all, gap.approvedBy());
    }
}
