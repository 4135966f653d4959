package dev.warren.system.chaos.handlers;

import dev.warren.Event;
import java.util.UUID;

/** The events that the service publishes and consumes. */
final class JobEvents {

    static final String EXCHANGE = "job.events";

    @Event("job.submitted.v1")
    record Submitted(long message) {}

    /** The same message for the ordered handler. */
    @Event(value = "job.sequenced.v1", ordered = true)
    record Sequenced(long subject, long message) {}

    /** @param id new in every call of a handler, so one that was rolled back is never mistaken for a committed one */
    @Event("job.followed-up.v1")
    record FollowedUp(UUID id, long message) {}

    /** One for the first message of each transaction. No recovery can deliver it. */
    @Event(value = Noted.TYPE, journal = false)
    record Noted(long message) {
        static final String TYPE = "job.noted.v1";
    }

    private JobEvents() {}
}
