package dev.warren.system.launcher;

import dev.warren.local.internal.system.PrivateFile;
import java.nio.file.Path;
import java.util.Set;

/**
 * The names of the settings that a failed or interrupted command has changed. Some services may run with another value
 * than the stored one, so the next command that gives such a setting applies it, whatever its value.
 */
public record UnstoredSettings(Set<String> names) {

    public static UnstoredSettings read(Home home) {
        return PrivateFile.readJson(file(home), UnstoredSettings.class, "STATE_UNREADABLE")
                .orElse(new UnstoredSettings(Set.of()));
    }

    public void write(Home home) {
        PrivateFile.writeJson(file(home), this);
    }

    static Path file(Home home) {
        return home.local().resolve("unstored-settings.json");
    }
}
