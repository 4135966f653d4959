package dev.warren.internal.jdbc;

import dev.warren.internal.support.Participant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The first names of the renamed services of this process. Inbox ids are hashes of that name, so they cannot be
 * converted to a new one. Like {@link Guests}, a service learns it after its parts have been built. Thread-safe.
 */
@SuppressWarnings("ReferenceEquality") // an equal participant may run on another database
public final class OriginalNames {

    /** The first name in a row of {@code warren_services}. Tools also read tables that lack the column. */
    public static final String SQL = "coalesce(to_jsonb(warren_services) -> 'used_names' ->> 0, warren_services.name)";

    private record Renamed(Participant service, String original) {}

    private static final List<Renamed> RUNNING = new CopyOnWriteArrayList<>();

    private OriginalNames() {}

    /** Returns the service's current name unless it was renamed. */
    public static String of(Participant service) {
        for (Renamed it : RUNNING) {
            if (it.service() == service) {
                return it.original();
            }
        }
        return service.name();
    }

    static void add(Participant service, String original) {
        if (!original.equals(service.name())) {
            RUNNING.add(new Renamed(service, original));
        }
    }

    static void remove(Participant service) {
        RUNNING.removeIf(it -> it.service() == service);
    }
}
