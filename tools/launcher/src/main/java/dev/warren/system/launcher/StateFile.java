package dev.warren.system.launcher;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * {@code .warren/state.json}. It is written after each component starts, so that even a killed {@code up} can be
 * undone.
 */
public record StateFile(Path path) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static StateFile of(Home home) {
        return new StateFile(home.local().resolve("state.json"));
    }

    /** What was written last, or {@link State#NOTHING}. */
    public State read() {
        if (!Files.exists(path)) {
            return State.NOTHING;
        }
        try {
            return JSON.readValue(path.toFile(), State.class);
        } catch (IOException e) {
            throw new LocalException(
                    "STATE_UNREADABLE",
                    path + " cannot be read: " + e.getMessage()
                            + ". End this checkout's services and mail sink, delete the file, and run ./warren up.",
                    e);
        }
    }

    public void write(State state) {
        PrivateFile.writeJson(path, state);
    }

    public void delete() {
        Folders.delete(path);
    }
}
