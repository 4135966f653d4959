package dev.warren.local;

import static org.apiguardian.api.API.Status.STABLE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;

/** Runs a program of the test's class path, again and again, and has it die as by {@code kill -9} at each boundary of the engine. */
@API(status = STABLE)
public final class Crashes {

    /** Around the caller's commit, in the relay, and around the commit of a handler. */
    private static final List<String> BOUNDARIES = List.of(
            "BEFORE_CALLERS_COMMIT:20",
            "AFTER_CALLERS_COMMIT:5",
            "AFTER_PUBLISH:20",
            "AFTER_CONFIRM:20",
            "BEFORE_HANDLERS_COMMIT:2",
            "AFTER_HANDLERS_COMMIT:2");

    private static final int HALTED = 137;
    private static final int PATIENCE_SECONDS = 120;

    private Crashes() {}

    /**
     * Blocks for a start of the program at each boundary. Its logs go to {@code target/crashes}.
     *
     * @param program its {@code main} publishes and handles events until it dies
     * @throws AssertionError if it ends otherwise, or does not come to a boundary within two minutes
     */
    public static void atEveryBoundary(Class<?> program, String... arguments) throws IOException, InterruptedException {
        for (String boundary : BOUNDARIES) {
            var command = Jvm.brief(
                    "-Dwarren.fail-point=" + boundary, "-cp", System.getProperty("java.class.path"), program.getName());
            command.addAll(List.of(arguments));
            Path log =
                    Files.createDirectories(Path.of("target", "crashes")).resolve(boundary.replace(':', '-') + ".log");
            var process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) || process.exitValue() != HALTED) {
                    throw new AssertionError(
                            "%s has not died at %s: see %s".formatted(program.getSimpleName(), boundary, log));
                }
            } finally {
                process.destroyForcibly();
            }
        }
    }
}
