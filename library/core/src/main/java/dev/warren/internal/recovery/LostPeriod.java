package dev.warren.internal.recovery;

import dev.warren.internal.support.Participant;
import java.time.Instant;

/**
 * The period whose work a restore has removed from a service's database.
 *
 * @param snapshot when it begins
 * @param until when it ends; the service's later events come from the restored database
 */
record LostPeriod(Participant service, Instant snapshot, Instant until) {

    /** Returns whether the event describes work that the restored database does not have. */
    boolean includes(Candidate event) {
        Instant time = event.time();
        return time != null && time.isAfter(snapshot) && !time.isAfter(until) && event.isPublishedBy(service);
    }
}
