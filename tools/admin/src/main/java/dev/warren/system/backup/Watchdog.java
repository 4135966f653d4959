package dev.warren.system.backup;

import dev.warren.local.internal.system.PrivateFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Stops a call of pgBackRest that makes no progress. A call that does may take any time. The work is done by a script,
 * because PostgreSQL calls pgBackRest too, and its container has no Java.
 *
 * @param program pgBackRest's name or path
 * @param limit how long a call may make no progress, in whole seconds
 */
public record Watchdog(String program, Duration limit) {

    /** The exit code of a call that was stopped at each attempt. */
    static final int STALLED = 124;

    private static final String SCRIPT = "watchdog.bash";

    /** Puts this release's script into a folder that PostgreSQL sees. */
    public static void install(Path folder) throws IOException {
        Path file = folder.resolve(SCRIPT);
        try (InputStream resource = Objects.requireNonNull(Watchdog.class.getResourceAsStream(SCRIPT))) {
            String script = new String(resource.readAllBytes(), StandardCharsets.UTF_8);
            if (!Files.exists(file) || !Files.readString(file).equals(script)) {
                PrivateFile.write(file, script);
            }
        }
        Cluster.giveToOwner(file);
    }

    /** Returns the words that start pgBackRest. Only a call that was stopped is attempted again. */
    List<String> command(Path folder, int attempts) {
        String script = folder.resolve(SCRIPT).toString();
        return List.of("bash", script, String.valueOf(limit.toSeconds()), String.valueOf(attempts), program);
    }
}
