package dev.warren.system.backup;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The shop's PostgreSQL, seen from a process that shares its files and its socket.
 *
 * @param programs the folder that has {@code postgres}, {@code pg_ctl} and {@code psql}
 */
public record Cluster(Path programs, Path data, Path socket) {

    private static final String OWNER = "postgres";
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    /** Returns the output of the commands, which run in the database {@code postgres}, with {@code |} between columns. */
    String sql(String... commands) {
        return sqlIn("postgres", commands);
    }

    String sqlIn(String database, String... commands) {
        Outcome outcome = psql(database, commands);
        if (!outcome.succeeded()) {
            throw new LocalException("BACKUP_FAILED", "PostgreSQL refused a command: " + outcome.tail());
        }
        return String.join("\n", outcome.lines());
    }

    boolean acceptsConnections() {
        return psql("postgres", "select").succeeded();
    }

    private Outcome psql(String database, String... commands) {
        var words = new ArrayList<>(List.of(program("psql"), "-XqAt", "-v", "ON_ERROR_STOP=1"));
        words.addAll(List.of("-h", socket.toString(), "-p", "5432", "-U", OWNER, "-d", database));
        Stream.of(commands).forEach(it -> words.addAll(List.of("-c", it)));
        String options = "-c client_min_messages=error -c statement_timeout=10min";
        return new Command(words, Map.of("PGCONNECT_TIMEOUT", "20", "PGOPTIONS", options)).run();
    }

    String program(String name) {
        return programs.resolve(name).toString();
    }

    /** This process is root to read the operator's folder, but PostgreSQL refuses root, and must own its files. */
    static List<String> asOwner(List<String> words) {
        Stream<String> prefix = IS_ROOT
                ? Stream.of("setpriv", "--reuid=" + OWNER, "--regid=" + OWNER, "--init-groups")
                : Stream.empty();
        return Stream.concat(prefix, words.stream()).toList();
    }

    static Path giveToOwner(Path path) throws IOException {
        return IS_ROOT
                ? Files.setOwner(
                        path,
                        path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(OWNER))
                : path;
    }
}
