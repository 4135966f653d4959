package dev.warren.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A real PgBouncer in transaction mode on 127.0.0.1, in front of every database of one PostgreSQL server. It has
 * PgBouncer's defaults, so it refuses startup options and does not reset a session between clients. It stops when it is
 * closed or the JVM ends. Thread-safe.
 */
public final class LocalPgBouncer implements AutoCloseable {

    private static final String PROCESS = "pgbouncer.json";
    private static final String RELOADED = "got SIGHUP";

    // With the default server_login_retry, PgBouncer itself would refuse clients for 15 s after a fail-over.
    private static final String SETTINGS = """
            [databases]
            * = host=127.0.0.1 port=%s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %s
            unix_socket_dir =
            auth_type = plain
            auth_file = %s
            pool_mode = %s
            max_client_conn = 500
            ignore_startup_parameters = extra_float_digits
            server_login_retry = 1
            server_round_robin = 1
            log_connections = 0
            log_disconnections = 0
            """;

    private final Path folder = TestFolders.create("pgbouncer");
    private final int port = Ports.anyFree();
    private final Process process;
    private String mode = "transaction";

    private LocalPgBouncer(Path program, int serverPort, List<DatabaseRole> roles) {
        PrivateFile.write(
                folder.resolve("users"),
                roles.stream()
                        .map(role -> quoted(role.name()) + " " + quoted(role.password()) + "\n")
                        .collect(Collectors.joining()));
        // Like PostgreSQL, PgBouncer refuses to run as root.
        List<String> words = new ArrayList<>(PostgresBinaries.OrdinaryUser.WORDS);
        words.addAll(List.of(program.toString(), writeSettings(serverPort).toString()));
        try {
            process = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(log().toFile())
                    .start();
        } catch (IOException e) {
            throw new LocalException("PGBOUNCER_NOT_STARTED", program + " could not be run: " + e.getMessage(), e);
        }
        RunningProcess.of(process.pid()).ifPresent(it -> PrivateFile.writeJson(folder.resolve(PROCESS), it));
    }

    /**
     * Starts PgBouncer on a free port and blocks until it accepts connections.
     *
     * @param serverPort the port of PostgreSQL on 127.0.0.1
     * @param roles the roles that may log in
     * @throws LocalException {@code PGBOUNCER_NOT_INSTALLED}, or {@code PGBOUNCER_NOT_STARTED} with its log
     */
    public static LocalPgBouncer start(int serverPort, List<DatabaseRole> roles) {
        Path program = TestTool.PGBOUNCER
                .find()
                .orElseThrow(() ->
                        new LocalException("PGBOUNCER_NOT_INSTALLED", "this test " + TestTool.PGBOUNCER.howToGet()));
        var pooler = new LocalPgBouncer(program, serverPort, roles);
        AtExit.run(pooler::close);
        Await.until(Await.LIMIT, () -> !pooler.process.isAlive() || Ports.answers(pooler.port));
        if (!pooler.process.isAlive() || !Ports.answers(pooler.port)) {
            String log = String.join("\n", pooler.logLines());
            pooler.close();
            throw new LocalException(
                    "PGBOUNCER_NOT_STARTED", "PgBouncer did not start on port " + pooler.port + ":\n" + log);
        }
        return pooler;
    }

    /** Starts PgBouncer for both roles of a test database. Skips the calling test if PgBouncer is not installed. */
    public static LocalPgBouncer inFrontOf(TestDatabase database) {
        TestTool.PGBOUNCER.orLeaveOut();
        return start(
                URI.create(database.jdbcUrl().substring("jdbc:".length())).getPort(),
                List.of(
                        new DatabaseRole(database.user(), database.password()),
                        new DatabaseRole(database.owner(), database.password())));
    }

    public int port() {
        return port;
    }

    /** Returns a URL that turns off the driver's named statements, which PgBouncer supports only from 1.21 on. */
    public String jdbcUrl(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database + "?prepareThreshold=0";
    }

    /** Sends new transactions to another server, as an operator does after a fail-over. Clients stay connected. */
    public synchronized void switchTo(int serverPort) {
        long before = reloads();
        writeSettings(serverPort);
        Command.of("sh", "-c", "kill -HUP " + process.pid()).run();
        if (!Await.until(Await.LIMIT, () -> reloads() > before || !process.isAlive()) || !process.isAlive()) {
            throw new LocalException(
                    "PGBOUNCER_NOT_RELOADED", "PgBouncer did not switch to port " + serverPort + "; see " + log());
        }
    }

    /** Gives each client that connects afterwards a session of its own on that server. */
    public synchronized void switchToSessionMode(int serverPort) {
        mode = "session";
        switchTo(serverPort);
    }

    public Path log() {
        return folder.resolve("pgbouncer.log");
    }

    /** Kills PgBouncer, which disconnects its clients, and deletes its files. */
    @Override
    public synchronized void close() {
        process.destroyForcibly().onExit().join();
        Folders.delete(folder);
    }

    /** Kills a PgBouncer that a killed JVM has left running in the folder. */
    static void killAbandoned(Path folder) {
        PrivateFile.readJson(folder.resolve(PROCESS), RunningProcess.class, "PGBOUNCER_STATE")
                .ifPresent(it -> it.stop(Duration.ZERO));
    }

    private Path writeSettings(int serverPort) {
        Path file = folder.resolve("pgbouncer.ini");
        PrivateFile.write(file, SETTINGS.formatted(serverPort, port, folder.resolve("users"), mode));
        return file;
    }

    private long reloads() {
        return logLines().stream().filter(line -> line.contains(RELOADED)).count();
    }

    private List<String> logLines() {
        try {
            return Files.readAllLines(log());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String quoted(String text) {
        return '"' + text.replace("\"", "\"\"") + '"';
    }
}
