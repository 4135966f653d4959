package dev.warren.system.backup;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** PostgreSQL's checksum in each page, without which a backup cannot tell that the disk has damaged one. */
public record DataChecksums(Server server) {

    /** Works whether PostgreSQL runs or not. */
    public boolean areEnabled() {
        return run("pg_controldata").lines().stream().anyMatch(it -> it.matches("Data page checksum version: +[1-9]"));
    }

    /**
     * Rewrites every page, unless the checksums are enabled. After an interruption, it can be repeated.
     *
     * @throws LocalException {@code CHECKSUMS_FAILED}, also if PostgreSQL has not been shut down cleanly
     */
    public void enable() throws IOException {
        // An earlier attempt can outlive its terminal.
        try (FileChannel _ = server.lock()) {
            if (!areEnabled()) {
                run("pg_checksums", "--enable");
            }
        }
    }

    private Outcome run(String program, String... options) {
        var words = new ArrayList<>(List.of(server.cluster().program(program)));
        words.addAll(List.of(options));
        Map<String, String> environment =
                Map.of("PGDATA", server.cluster().data().toString(), "LC_ALL", "C");
        Outcome outcome = new Command(Cluster.asOwner(words), environment).run();
        if (!outcome.succeeded()) {
            throw new LocalException(
                    "CHECKSUMS_FAILED",
                    "%s failed. Remove the cause, and run the command again.\n%s".formatted(program, outcome.tail()));
        }
        return outcome;
    }
}
