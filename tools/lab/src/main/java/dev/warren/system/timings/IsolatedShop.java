package dev.warren.system.timings;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.system.launcher.Home;
import dev.warren.system.launcher.LaunchSettings;
import dev.warren.system.launcher.State;
import dev.warren.system.launcher.StateFile;
import dev.warren.system.launcher.StripePart;
import dev.warren.system.rig.IsolatedServers;
import dev.warren.system.shop.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A shop with tokens, the fake Stripe server and SMTP. The commands know only a shop that {@code up} has started, so
 * {@code up} starts this one, in a home of its own that links to the project's folders.
 */
final class IsolatedShop implements AutoCloseable {

    /**
     * One customer makes all calls, faster than the limits for one caller allow. The feed's buffer is too small even for
     * the first orders, so a client that catches up reads the journal both before and after the data has grown.
     */
    private static final Map<String, String> SETTINGS = Map.of(
            "ORDERS_BACKEND_ONLY", "false",
            "EDGE_RATE_LIMIT_PER_SECOND", "100000",
            "EDGE_RATE_LIMIT_BURST", "100000",
            "EDGE_FEED_READERS_EACH", "2000",
            "EDGE_FEED_MEMORY", "524288");

    final Path project;
    final Home home;
    final IsolatedServers servers;
    final LibraryProgram library = new LibraryProgram(this);

    /** Ends and deletes what an earlier run has left. */
    IsolatedShop(Home real) throws IOException {
        project = real.project();
        home = new Home(real.local().resolve("timings"));
        endServices();
        IsolatedServers.clear(home.local(), real.programs());
        Folders.delete(home.project());
        Files.createDirectories(home.project());
        try (Stream<Path> entries = Files.list(project)) {
            for (Path entry : entries.filter(it -> !it.equals(real.local())).toList()) {
                Files.createSymbolicLink(home.project().resolve(entry.getFileName()), entry);
            }
        }
        // They are empty, because up imports the definitions and creates the databases.
        servers = IsolatedServers.in(home.local(), real.programs(), List.of());
        servers.beforeClose(this::endServices);
    }

    /** Blocks until the shop is ready. */
    void start() throws IOException, InterruptedException {
        // Otherwise up would take a broker that it finds on the usual port.
        servers.start();
        // This selects the fake Stripe server. The option --stripe is refused once a server runs.
        Files.createDirectories(new StripePart(home).folder());
        // A recording for this home would replace the AOT caches of the project's own shop.
        var up = command("up", "-Dwarren.no-aot-cache=true");
        up.addAll(List.of("--secure", "--smtp-port", "" + Ports.anyFree()));
        up.addAll(List.of("--mailbox-port", "" + Ports.anyFree(), "--port", "" + firstOfFreePorts()));
        run(up, SETTINGS, Duration.ofMinutes(10));
        // The script writes such a cache after its own up, and the commands of a running shop start from it.
        var training = command("status", "-XX:AOTCacheOutput=" + commandCache(), "-Dwarren.training=true");
        run(training, Map.of(), Duration.ofMinutes(3));
        // Some commands change data, so they must not reach the project's own shop.
        if (!warren(List.of("status")).contains(state().url(Service.ORDER))) {
            throw new LocalException("NOT_MEASURED", "./warren status does not show the shop in " + home.project());
        }
    }

    private List<String> command(String name, String... jvmOptions) {
        List<String> words = Jvm.command(List.of(jvmOptions));
        words.addAll(List.of(
                "-Dwarren.home=" + home.project(),
                "-Dlogback.configurationFile=launcher-logback.xml",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx128m",
                "--enable-native-access=ALL-UNNAMED",
                "-jar",
                project.resolve("tools/launcher/target/launcher.jar").toString(),
                name));
        return words;
    }

    private Path commandCache() {
        return home.local().resolve("commands.aot");
    }

    private static int firstOfFreePorts() {
        return IntStream.generate(Ports::anyFree)
                .filter(first -> Service.ALL.stream().skip(1).allMatch(it -> Ports.anyFree() == first + it.place()))
                .findFirst()
                .orElseThrow();
    }

    State state() {
        return StateFile.of(home).read();
    }

    void execute(String database, String sql) throws SQLException {
        servers.database().execute(database, sql);
    }

    /** Runs the project's script, so that a command starts as it does for users, and returns its output. */
    String warren(List<String> arguments) throws IOException, InterruptedException {
        var words = new ArrayList<>(arguments);
        words.addFirst(project.resolve("warren").toString());
        // Unlike JAVA_TOOL_OPTIONS, this variable overrides the script's command line.
        String options = "\"-Dwarren.home=%s\" \"-XX:AOTCache=%s\"".formatted(home.project(), commandCache());
        return run(words, Map.of("_JAVA_OPTIONS", options), Duration.ofMinutes(3));
    }

    private String run(List<String> words, Map<String, String> variables, Duration limit)
            throws IOException, InterruptedException {
        Path output = home.local().resolve("command.out");
        Path errors = home.local().resolve("command.err");
        var command = process(words).redirectOutput(output.toFile()).redirectError(errors.toFile());
        command.environment().putAll(variables);
        Process process = command.start();
        process.getOutputStream().close();
        if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
            process.destroy();
        }
        if (process.waitFor() != 0) {
            throw new LocalException(
                    "COMMAND_FAILED",
                    "%s exited with %s: %s%s"
                            .formatted(words, process.exitValue(), Files.readString(errors), Files.readString(output)));
        }
        return Files.readString(output);
    }

    /** Leaves out the caller's settings, which can name real servers and accounts. */
    static ProcessBuilder process(List<String> words) {
        var process = new ProcessBuilder(words);
        process.environment()
                .keySet()
                .removeAll(
                        LaunchSettings.in(System.getenv(), Service.ALL).values().keySet());
        return process;
    }

    private void endServices() {
        State state = state();
        state.services().values().forEach(run -> run.process().stop(Duration.ZERO));
        if (state.startedMail() != null) {
            state.mail().process().stop(Duration.ZERO);
        }
        new StripePart(home).running().ifPresent(it -> it.stop(Duration.ZERO));
    }

    /** Ends every process at once. The logs stay until the next run. */
    @Override
    public void close() {
        servers.close();
    }
}
