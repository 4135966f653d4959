package dev.warren.local.internal.servers;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Certificates;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A database server's data and settings, below its folder. */
public record PostgresData(Path folder) {
    public static final String SUPERUSER = "postgres";

    /** Passwords are long and random here: more would protect nothing, and keep a JVM that has just started busy at each connection. */
    private static final String HASHED_ONCE = "scram_iterations=1";

    Path path() {
        return folder.resolve("data");
    }

    /**
     * Makes the data unless it is there, and writes the settings for the next start.
     *
     * @throws LocalException {@code DATABASE_VERSION} when the data is of another major version
     */
    void prepare(PostgresBinaries binaries, String password, int port, String overrides) {
        Path version = path().resolve("PG_VERSION");
        String major = binaries.major();
        // Earlier versions have neither that setting nor the option -c of initdb.
        boolean hashesOnce = Integer.parseInt(major) >= 16;
        if (!Files.exists(version)) {
            initialize(binaries, password, hashesOnce);
        } else if (!read(version).strip().equals(major)) {
            throw new LocalException(
                    "DATABASE_VERSION",
                    ("%s holds data of PostgreSQL %s but this is PostgreSQL %s. To start with empty data, delete that folder; "
                                    + "to keep it, dump it with PostgreSQL %2$s first.")
                            .formatted(path(), read(version).strip(), major));
        }
        PrivateFile.write(
                folder.resolve("warren.conf"),
                settings(port, hashesOnce)
                        + Certificates.of(folder).map(this::encryption).orElse("")
                        + overrides);
    }

    private static String settings(int port, boolean hashesOnce) {
        return """
                listen_addresses = '127.0.0.1'
                port = %s
                unix_socket_directories = ''
                max_connections = 300
                fsync = on
                synchronous_commit = on
                full_page_writes = on
                shared_buffers = 128MB
                timezone = 'UTC'
                log_timezone = 'UTC'
                %s
                """.formatted(port, hashesOnce ? HASHED_ONCE : "");
    }

    private String encryption(Certificates its) {
        Path rules = folder.resolve("pg_hba.conf");
        PrivateFile.write(rules, "hostssl all all 127.0.0.1/32 scram-sha-256\n");
        return """
                ssl = on
                ssl_cert_file = '%1$s'
                ssl_key_file = '%1$s'
                ssl_min_protocol_version = 'TLSv1.2'
                hba_file = '%2$s'
                """.formatted(its.server(), rules);
    }

    private void initialize(PostgresBinaries binaries, String password, boolean hashesOnce) {
        Path passwordFile = folder.resolve("superuser-password");
        PrivateFile.write(passwordFile, password);
        // Into a folder beside it first: what a crash leaves half made is never mistaken for a database.
        Path next = folder.resolve("data.next");
        Folders.delete(next);
        var options = new ArrayList<>(List.of("-D", next.toString(), "-U", SUPERUSER, "--pwfile=" + passwordFile));
        options.addAll(List.of("-A", "scram-sha-256", "-E", "UTF8", "--locale=C"));
        if (hashesOnce) {
            options.addAll(List.of("-c", HASHED_ONCE));
        }
        Command.Outcome outcome = binaries.run("initdb", options.toArray(String[]::new));
        if (!outcome.succeeded()) {
            throw new LocalException(
                    "DATABASE_NOT_STARTED",
                    "PostgreSQL could not create its data folder " + next + ":\n" + outcome.tail()
                            + PostgresBinaries.OrdinaryUser.hint());
        }
        try {
            Files.delete(passwordFile);
            Files.writeString(
                    next.resolve("postgresql.conf"), "\ninclude '../warren.conf'\n", StandardOpenOption.APPEND);
            Files.move(next, path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The server's process according to its own note. */
    Optional<RunningProcess> postmaster() {
        Path file = path().resolve("postmaster.pid");
        return Files.exists(file)
                ? RunningProcess.of(Long.parseLong(
                        read(file).lines().findFirst().orElseThrow().strip()))
                : Optional.empty();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
