package dev.warren.local;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the test databases that one thread creates. Unlike {@code DatabaseCleanup}, it loads without JUnit. */
final class CreatedDatabases {
    private static final ThreadLocal<@Nullable CreatedDatabases> CURRENT = new ThreadLocal<>();

    record Database(LocalPostgres server, String name) {}

    /** The recording of the class that encloses a nested test class. */
    private final @Nullable CreatedDatabases outer = CURRENT.get();

    private final List<Database> databases = new ArrayList<>();

    private CreatedDatabases() {}

    static CreatedDatabases record() {
        var recording = new CreatedDatabases();
        CURRENT.set(recording);
        return recording;
    }

    static void add(LocalPostgres server, String name) {
        CreatedDatabases recording = CURRENT.get();
        if (recording != null) {
            recording.databases.add(new Database(server, name));
        }
    }

    List<Database> stop() {
        CURRENT.set(outer);
        return databases;
    }
}
