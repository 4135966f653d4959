package dev.warren.system.chaos.runner;

import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.launcher.Home;
import dev.warren.system.rig.IsolatedServers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files of one run: the schedule, the logs, the evidence and the violations. Close it after the servers. */
public record RunFolder(Path path) implements AutoCloseable {

    static final String VIOLATIONS = "violations.txt";

    /** Deep enough for the data of a cluster's node. */
    private static final int DATA_DEPTH = 4;

    /**
     * Ends the servers that a killed run has left there, and empties the folder.
     *
     * @param programs where PostgreSQL's programs are unpacked
     */
    public static RunFolder emptied(Path path, Path programs) {
        var folder = new RunFolder(path.toAbsolutePath());
        IsolatedServers.clear(folder.rig(), programs);
        Folders.delete(path);
        PrivateFile.createFolders(path);
        return folder;
    }

    /** Empties a folder for a command's run, and prints the seed and the path. */
    public static RunFolder announced(Path path, long seed, Home home, PrintWriter out) {
        out.printf(
                "Seed %s. Logs and results are written to %s%n",
                seed, home.project().relativize(path));
        return emptied(path, home.programs());
    }

    public Path rig() {
        return path.resolve("rig");
    }

    Path violations() {
        return path.resolve(VIOLATIONS);
    }

    public void write(String name, List<?> lines) {
        try {
            Files.write(path.resolve(name), lines.stream().map(String::valueOf).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes the copies of the programs, and the servers' data unless there is a failure to investigate. */
    @Override
    public void close() throws IOException {
        Folders.delete(rig().resolve("running"));
        if (Files.exists(violations()) && Files.size(violations()) == 0) {
            try (var data = Files.find(path, DATA_DEPTH, (file, _) -> file.endsWith("data"))) {
                data.toList().forEach(Folders::delete);
            }
        }
    }
}
