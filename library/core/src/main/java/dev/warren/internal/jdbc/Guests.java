package dev.warren.internal.jdbc;

import dev.warren.internal.support.Participant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The running services of this process that use the tables of another service. A service learns that from the database,
 * after its parts have been built from an immutable {@link Participant}, so they look it up here. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // an equal participant may run on another database
public final class Guests {
    private static final List<Participant> RUNNING = new CopyOnWriteArrayList<>();

    private Guests() {}

    public static boolean include(Participant service) {
        return !RUNNING.isEmpty() && RUNNING.stream().anyMatch(it -> it == service);
    }

    static void add(Participant service) {
        RUNNING.add(service);
    }

    static void remove(Participant service) {
        RUNNING.removeIf(it -> it == service);
    }
}
