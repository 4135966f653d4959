package dev.warren.local.internal.servers;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the test databases that one thread creates. Unlike {@code DatabaseCleanup}, it loads without JUnit. */
public final class CreatedDatabases {
    private static final ThreadLocal<@Nullable CreatedDatabases> CURRENT = new ThreadLocal<>();

    public record Database(LocalPostgres server, String name) {}

    /** The recording of the class that encloses a nested test class. */
    private final @Nullable CreatedDatabases outer = CURRENT.get();

    private final List<Database> databases = new ArrayList<>();

    private CreatedDatabases() {}

    public static CreatedDatabases record() {
        var recording = new CreatedDatabases();
        CURRENT.set(recording);
        return recording;
    }

    public static void add(LocalPostgres server, String name) {
        CreatedDatabases recording = CURRENT.get();
        if (recording != null) {
            recording.databases.add(new Database(server, name));
        }
    }

    public List<Database> stop() {
        CURRENT.set(outer);
        return databases;
    }
}
