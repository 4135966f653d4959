package dev.warren.messaging.registry;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The service registry: publishes this instance's heartbeats and lists the instances whose heartbeats it receives.
 * Obtain it from {@link dev.warren.Warren#registry()}. Thread-safe.
 *
 * <p>The list is kept in memory and can be out of date. Heartbeats are published every
 * {@code messaging.registry.interval} (default 5 seconds), and a crashed instance stays listed until
 * {@code messaging.registry.expiry} (default 15 seconds) has passed. It has at most 2,000 instances.
 *
 * @since 0.1.0
 */
public interface Registry {

    /**
     * Registers this instance by starting its heartbeats. Never blocks; the first heartbeat is sent immediately in the
     * background.
     *
     * @param address the host name or IP address at which this instance serves HTTP
     * @param version the version of the service
     * @param routes URI templates of the paths that are specific to this service, such as {@code /users/{id}}
     */
    default void announce(String address, int port, String version, List<String> routes) {
        announce(address, port, version, routes, Map.of());
    }

    /**
     * Like {@link #announce(String, int, String, List)}, with {@linkplain Profile#documents() links to API
     * descriptions}.
     */
    void announce(String address, int port, String version, List<String> routes, Map<String, String> documents);

    /**
     * Declares whether this instance verifies the token of each request that needs one. The default is false, so that a
     * secured shop forwards {@code /services/NAME/…} to it only for an operator. Call it before {@code announce}.
     */
    void checksTokens(boolean checks);

    /** Returns the id of this instance, which changes with each start. */
    UUID id();

    /**
     * Returns the registered instances, sorted by service and then by start time. This instance is included after
     * {@link #announce}. Never blocks. While the broker is unavailable, it returns the last known list.
     */
    List<Instance> instances();

    /**
     * Returns the last instance of each service that has vanished without deregistering since this instance started.
     * It stays listed until its service runs again or it is {@linkplain #dismiss dismissed}. Never blocks.
     */
    List<Instance> missing();

    /**
     * Publishes the deregistration that a {@linkplain #missing missing} instance has omitted, so that all registries
     * forget it. Never blocks.
     *
     * @return completes with false if it could not be published within 2 seconds
     */
    CompletableFuture<Boolean> dismiss(Instance missing);

    /** Returns the number of parked dead letters of each service whose heartbeats report it. Never blocks. */
    Map<String, Long> deadLetters();

    /**
     * Deregisters this instance, so that other instances stop routing requests to it. Requests in progress can still
     * finish. Blocks until the broker has delivered the deregistration back to this instance, for at most 1 second.
     */
    void leave() throws InterruptedException;
}
