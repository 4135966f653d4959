package dev.warren.local;

import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Tests crash recovery. It runs a program from the test class path several times, and halts it, as {@code kill -9}
 * would, at a different point of publishing or handling each time.
 *
 * @since 0.1.0
 */
public final class Crashes {

    /** @param fallback for a program that never reaches the point, because its sagas only make calls there */
    private record Boundary(String point, String fallback) {}

    /** Around the caller's commit, in the relay, and around the commit of a handler. */
    private static final List<Boundary> BOUNDARIES = List.of(
            new Boundary("BEFORE_CALLERS_COMMIT:20", ""),
            new Boundary("AFTER_CALLERS_COMMIT:5", "BEFORE_EFFECT"),
            new Boundary("AFTER_PUBLISH:20", "BEFORE_EFFECT"),
            new Boundary("AFTER_CONFIRM:20", "AFTER_EFFECT"),
            new Boundary("BEFORE_HANDLERS_COMMIT:2", "BEFORE_COMMIT"),
            new Boundary("AFTER_HANDLERS_COMMIT:2", "AFTER_COMMIT"));

    private static final int HALTED = 137;
    private static final int PATIENCE_SECONDS = 120;

    private Crashes() {}

    /**
     * Runs the program in a new JVM once for each of six crash points: before and after the publisher's commit, after a
     * publish, after a publisher confirm, and before and after a handler's commit. Blocks until the last run has
     * crashed. The output of each run is written to {@code target/crashes}.
     *
     * <p>Starting a saga counts as publishing. Where a program with sagas reaches no such point, it is halted before or
     * after a call, or before or after a saga's commit, instead.
     *
     * @param program a class whose {@code main} method keeps publishing and handling events, or starting sagas, until it is halted
     * @param arguments the arguments for {@code main}
     * @throws AssertionError if a run exits in another way or does not reach its crash point within two minutes
     */
    public static void atEveryBoundary(Class<?> program, String... arguments) throws IOException, InterruptedException {
        for (Boundary next : BOUNDARIES) {
            String boundary = next.point();
            var command = Jvm.brief(
                    "-Dwarren.fail-point=" + boundary,
                    "-Dwarren.fail-point.fallback=" + next.fallback(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    program.getName());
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
                                    + " It must keep publishing and handling events, or starting sagas, until it is"
                                    + " halted; see %s")
                            .formatted(program.getSimpleName(), boundary, log));
                }
            } finally {
                process.destroyForcibly();
            }
        }
    }
}
