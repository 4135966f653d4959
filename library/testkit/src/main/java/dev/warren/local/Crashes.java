package dev.warren.local;

import static org.apiguardian.api.API.Status.STABLE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;

/**
 * Tests crash recovery. It runs a program from the test class path several times, and halts it, as {@code kill -9}
 * would, at a different point of publishing or handling each time.
 *
 * @since 0.1.0
 */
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
     * Runs the program in a new JVM once for each of six crash points: before and after the publisher's commit, after a
     * publish, after a publisher confirm, and before and after a handler's commit. Blocks until the last run has
     * crashed. The output of each run is written to {@code target/crashes}.
     *
     * @param program a class whose {@code main} method keeps publishing and handling events until it is halted
     * @param arguments the arguments for {@code main}
     * @throws AssertionError if a run exits in another way or does not reach its crash point within two minutes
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
                    throw new AssertionError(("%s did not crash at fail point %s."
                                    + " It must keep publishing and handling events until it is"
                                    + " halted; see %s")
                            .formatted(program.getSimpleName(), boundary, log));
                }
            } finally {
                process.destroyForcibly();
            }
        }
    }
}
