package dev.warren.system.check.collect;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The limits of the evidence that a running shop's databases give. Beyond them, a difference proves no fault.
 *
 * @param inboxes by service; a service that is not listed remembers everything that it has ever consumed
 */
record Coverage(Activity activity, History history, Map<String, Inbox> inboxes) {

    /**
     * The work that may have been in progress while the evidence was read, one part after the other.
     *
     * @param since earlier work has had the time to finish
     * @param orders those with a row that has changed since then, in any database
     */
    record Activity(Instant since, boolean wasIdle, Set<UUID> orders) {
        static final Activity NONE = new Activity(Instant.MAX, true, Set.of());
    }

    /**
     * @param restoredAt of the latest restore or dismissed gap. The journal's earlier events may have been undone.
     * @param timelinesSince the timelines of earlier orders may have expired
     * @param oldest the first order and the first user
     */
    record History(Instant restoredAt, Instant timelinesSince, Set<UUID> oldest) {}

    /**
     * @param since the entries of earlier events may have expired
     * @param subscriptions since when the service has consumed each type, including those that it no longer consumes
     */
    record Inbox(Instant since, Map<String, Instant> subscriptions) {
        static final Inbox COMPLETE = new Inbox(Instant.MIN, Map.of());

        /** Returns whether the service should have an entry for an event, provided that it consumes the type. */
        boolean covers(String type, Instant publishedAt) {
            return !publishedAt.isBefore(since) && !publishedAt.isBefore(subscriptions.getOrDefault(type, Instant.MIN));
        }
    }

    Inbox inbox(String service) {
        return inboxes.getOrDefault(service, Inbox.COMPLETE);
    }

    /** Returns when an order, a user or an event was created, which a UUID of version 7 has in its first bits. */
    static Instant timeOf(UUID id) {
        return Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16);
    }
}
