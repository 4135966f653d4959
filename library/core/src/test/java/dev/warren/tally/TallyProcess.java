package dev.warren.tally;

import dev.warren.ChildJvm;
import dev.warren.internal.support.FailPoint;
import dev.warren.local.Await;
import dev.warren.tally.TallyService.Setup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An instance of the tally service in a process of its own, so that it can die like one. */
final class TallyProcess implements AutoCloseable {

    private final Process process;

    private TallyProcess(Process process) {
        this.process = process;
    }

    /** Serves until its standard input ends, so that it never outlives its test. */
    public static void main(String[] args) throws Exception {
        var surroundings =
                new Infrastructure(args[0], Integer.parseInt(args[1]), args[2], args[3], args[4], args[5], args[6]);
        var participant = Boolean.getBoolean("tally.late") ? TallyService.LATE : TallyService.TALLY;
        new TallyService(surroundings, Setup.usual().with(participant).inBatches(32, 64)).start();
        while (System.in.read() >= 0) {
            // Nothing is said to it.
        }
        Runtime.getRuntime().halt(0);
    }

    /** Starts a process that halts when it reaches the point for the n-th time. */
    static TallyProcess dyingAt(FailPoint point, int times, Infrastructure surroundings, String... options) {
        var all = new ArrayList<>(List.of(options));
        all.add("-Dwarren.fail-point=" + point + ":" + times);
        return start(surroundings, all.toArray(String[]::new));
    }

    static TallyProcess start(Infrastructure surroundings, String... options) {
        var flags = Stream.concat(Stream.of("-Xmx128m"), Stream.of(options));
        var command = ChildJvm.command(TallyProcess.class, flags.toArray(String[]::new));
        command.addAll(Stream.of(
                        surroundings.host(),
                        String.valueOf(surroundings.port()),
                        surroundings.vhost(),
                        surroundings.user(),
                        surroundings.password(),
                        surroundings.managementUri(),
                        surroundings.jdbcUrl())
                .toList());
        try {
            Path log = Files.createTempFile(Files.createDirectories(Path.of("target", "tally")), "process-", ".log");
            return new TallyProcess(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits until the process has ended and returns its exit code. */
    int awaitEnd() throws InterruptedException {
        if (!process.waitFor(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("the process still runs");
        }
        return process.exitValue();
    }

    /** SIGKILL. */
    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
