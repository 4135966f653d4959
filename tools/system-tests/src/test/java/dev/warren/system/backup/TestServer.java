package dev.warren.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestTool;
import dev.warren.local.Await;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Command.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The folders of one server, and its PostgreSQL, which has production's version. */
record TestServer(Server server) {

    static TestServer emptyIn(Path root) throws IOException {
        Path pgBackRest = TestTool.PGBACKREST.orLeaveOut();
        var cluster = new Cluster(pgBackRest.getParent(), folder(root, "data"), folder(root, "socket"));
        var folders = new SavedFolders(folder(root, "production"), folder(root, "secrets"));
        var watchdog = new Watchdog(pgBackRest.toString(), Await.LIMIT);
        return new TestServer(
                new Server(cluster, folders, folder(root, "configurations"), folder(root, "metrics"), watchdog));
    }

    /** Returns the same server with a watchdog that stops a call after so many seconds without progress. */
    Server withLimit(int seconds) {
        var watchdog = new Watchdog(server.watchdog().program(), Duration.ofSeconds(seconds));
        return new Server(cluster(), server.folders(), server.configurations(), server.metrics(), watchdog);
    }

    private static Path folder(Path root, String name) throws IOException {
        Path folder = Files.createDirectories(root.resolve(name));
        Cluster.giveToOwner(root);
        return Cluster.giveToOwner(folder);
    }

    Cluster cluster() {
        return server.cluster();
    }

    void create(boolean hasChecksums) {
        var options = new ArrayList<>(List.of("-U", "postgres", "--no-sync", "--auth=trust", "--locale=C"));
        if (hasChecksums) {
            options.add("--data-checksums");
        }
        run("initdb", options.toArray(String[]::new));
        start();
        // One database less makes each backup and restore a quarter smaller.
        cluster()
                .sql(
                        "alter database template1 is_template false",
                        "alter database template1 rename to orders",
                        "create role service login");
        cluster().sqlIn("orders", "create table orders (id text)");
    }

    void start() {
        String options = "-c listen_addresses= -c fsync=off -c archive_mode=on -k "
                + cluster().socket();
        run("pg_ctl", "start", "-t", "600", "-o", options, "-l", cluster().socket() + "/log");
    }

    void stop() {
        run("pg_ctl", "stop", "-t", "600", "-m", "fast");
    }

    /** Connects as a service does, and runs the statement. */
    Outcome asService(String statement) {
        String address = "host=%s port=5432 user=service dbname=orders"
                .formatted(cluster().socket());
        return Command.of(cluster().program("psql"), "-X", address, "-c", statement)
                .run();
    }

    /** Stops it as a power cut does. */
    void crash() {
        if (Files.exists(cluster().data().resolve("postmaster.pid"))) {
            run("pg_ctl", "stop", "-t", "600", "-m", "immediate");
        }
    }

    private void run(String program, String... arguments) {
        List<String> words = Stream.concat(Stream.of(cluster().program(program)), Stream.of(arguments))
                .toList();
        Map<String, String> environment = Map.of("PGDATA", cluster().data().toString(), "PGPORT", "5432");
        Outcome outcome = new Command(Cluster.asOwner(words), environment).run();
        assertThat(outcome.succeeded()).as(outcome.tail()).isTrue();
    }

    /** Stores the order, and ends the file of the log, as the timeout would. */
    void place(String order) {
        cluster().sqlIn("orders", "insert into orders values ('%s')".formatted(order), "select pg_switch_wal()");
    }

    void awaitUnsentFiles(int most) {
        File status = cluster().data().resolve("pg_wal/archive_status").toFile();
        assertThat(Await.until(Await.LIMIT, () -> status.list((_, name) -> name.endsWith(".ready")).length <= most))
                .isTrue();
    }

    List<String> orders() {
        return cluster()
                .sqlIn("orders", "select id from orders order by id")
                .lines()
                .toList();
    }

    Instant metric(String name) throws IOException {
        String line = Files.readString(server.metrics().resolve(name + ".prom"));
        return Instant.ofEpochSecond(Long.parseLong(
                line.replace("warren_%s_timestamp_seconds ".formatted(name), "").strip()));
    }
}
