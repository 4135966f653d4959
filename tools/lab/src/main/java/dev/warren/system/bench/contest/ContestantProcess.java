package dev.warren.system.bench.contest;

import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.DatabaseRole;
import dev.warren.local.internal.system.Jvm;
import dev.warren.system.bench.runner.CpuTime;
import dev.warren.system.rig.Database;
import dev.warren.system.rig.IsolatedServers;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;

/**
 * The JVM of a program in {@code tools/contest}, with its own database. It reads commands from standard input and
 * answers on standard output, one line each. Its virtual host has its name, and the caller creates that.
 */
public final class ContestantProcess implements AutoCloseable {

    /** A row that the program has stored, with its commit time by the clock of this machine. */
    record Commit(UUID id, Instant at) {}

    private final IsolatedServers servers;
    private final String name;
    private final Path log;
    private final DatabaseRole owner;
    private final Process process;
    private final PrintStream commands;
    private final BufferedReader answers;

    /** Creates the database with one table, and starts the command. The process ends before the servers do. */
    public ContestantProcess(
            IsolatedServers servers, String name, String table, String columns, ProcessBuilder command, Path log)
            throws IOException, SQLException {
        this.servers = servers;
        this.name = name;
        this.log = log;
        owner = servers.database().createWithTable(name, table, columns);
        command.environment().put("CONTEST_DATABASE", jdbcUrl(servers.database().port()));
        command.environment().put("CONTEST_BROKER", servers.broker().administratorUri(name));
        command.environment().put("CONTEST_NAME", name);
        process = command.redirectError(log.toFile()).start();
        commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
        servers.beforeClose(this::close);
    }

    /** @param module a module of {@code tools/contest} */
    public static List<String> command(Path project, String module, String mainClass, String... jvmFlags) {
        Path jar = project.resolve("tools/contest", module, "target/contestant.jar");
        List<String> command = Jvm.command(List.of(jvmFlags));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp", jar.toString(), mainClass));
        return command;
    }

    public String name() {
        return name;
    }

    /** @param port of the database, or of a proxy in front of it */
    String jdbcUrl(int port) {
        return Database.jdbcUrl(owner, port);
    }

    /** Sends a command, and blocks until its first answer. */
    public String ask(String command) throws IOException {
        commands.println(command);
        return awaitAnswer();
    }

    /** @throws LocalException {@code CONTESTANT_FAILED} if the process exits instead of answering */
    public String awaitAnswer() throws IOException {
        String answer = answers.readLine();
        if (answer == null) {
            throw new LocalException("CONTESTANT_FAILED", "%s has exited; see %s".formatted(name, log));
        }
        return answer;
    }

    /** Returns how long the JIT compiler has been busy, including the time that it waited for a processor. */
    Duration compilationTime() throws IOException {
        return Duration.ofMillis(Long.parseLong(ask("compiled")));
    }

    /** Returns the CPU time of this JVM and of both servers. */
    CpuTime cpu() {
        var pids = new LinkedHashMap<String, Long>();
        pids.put("JVM", process.pid());
        pids.put(CpuTime.DATABASE, servers.database().pid());
        pids.put(CpuTime.BROKER, servers.broker().pid());
        return CpuTime.of(pids);
    }

    /** @param from a table, and optionally its order */
    List<Commit> commits(String idColumn, String from) throws SQLException {
        var commits = new ArrayList<Commit>();
        try (var connection = servers.database().postgres().connectAsSuperuser(name);
                var statement = connection.createStatement();
                var rows = statement.executeQuery(
                        "select %s, pg_xact_commit_timestamp(xmin) from %s".formatted(idColumn, from))) {
            while (rows.next()) {
                commits.add(new Commit(
                        rows.getObject(1, UUID.class),
                        rows.getObject(2, OffsetDateTime.class).toInstant()));
            }
        }
        return commits;
    }

    /** The program exits at the end of its input. */
    @Override
    public void close() {
        commands.close();
        if (!Await.until(Duration.ofSeconds(20), () -> !process.isAlive())) {
            process.destroyForcibly();
        }
    }
}
