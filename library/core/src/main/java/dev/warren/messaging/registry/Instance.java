package dev.warren.messaging.registry;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * An instance of a service, as described by its latest heartbeat.
 *
 * @param id the instance's id, which changes with each start
 * @param address the host name or IP address at which it serves HTTP
 * @param routes URI templates of the paths that are specific to it, such as {@code /users/{id}}; paths that every
 *     service has are not listed
 * @param lastSeen when its latest heartbeat arrived, by the clock of the receiving instance
 * @since 0.1.0
 */
public record Instance(
        String service,
        UUID id,
        String address,
        int port,
        String version,
        Instant startedAt,
        List<String> routes,
        Instant lastSeen,
        State state,
        Profile profile) {

    /** Creates an instance with the profile {@link Profile#UNKNOWN}. */
    public Instance(
            String service,
            UUID id,
            String address,
            int port,
            String version,
            Instant startedAt,
            List<String> routes,
            Instant lastSeen,
            State state) {
        this(service, id, address, port, version, startedAt, routes, lastSeen, state, Profile.UNKNOWN);
    }

    /** Returns whether the instance's heartbeats arrive on time and report that it is ready. */
    public boolean isHealthy() {
        return state == State.UP && profile.ready();
    }

    /** Whether the heartbeats of an instance arrive on time. */
    public enum State {
        /** Heartbeats arrive on time. */
        UP,
        /**
         * No heartbeat has arrived for 1.5 of the instance's intervals. It is removed after the registry's expiry time
         * or three of its intervals, whichever is longer.
         */
        SUSPECT
    }
}
