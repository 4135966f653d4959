package dev.warren.system.rig;

import dev.warren.local.internal.system.Jvm;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Describes a process that does not exit. The text goes into an error message, because CI keeps the test output but no log files. */
final class StopDiagnostics {
    private static final Duration JCMD_TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_THREADS = 6;
    private static final int MAX_LINES_PER_THREAD = 16;
    private static final int MAX_LOG_LINES = 10;
    private static final int LOG_TAIL_BYTES = 16 * 1024;

    private static final Pattern SHUTDOWN_FRAME = Pattern.compile("(?i)\\.(close|stop|shutdown|destroy|halt)\\w*\\(");
    private static final Pattern BLOCKED_OR_VIRTUAL = Pattern.compile("\" (virtual|BLOCKED)\\b");

    private StopDiagnostics() {}

    /** Returns the end of the log and an excerpt of a thread dump. The full dump is saved beside the log. Blocks for up to a minute. */
    static String of(Process process, Path log) {
        return "End of the log:%n%s%n%s".formatted(logTail(log), threads(process, Path.of(log + ".threads")));
    }

    private static String logTail(Path log) {
        try (var file = new RandomAccessFile(log.toFile(), "r")) {
            long length = file.length();
            var end = new byte[(int) Math.min(length, LOG_TAIL_BYTES)];
            file.seek(length - end.length);
            file.readFully(end);
            List<String> lines = new String(end, StandardCharsets.UTF_8).lines().toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - MAX_LOG_LINES), lines.size()));
        } catch (IOException e) {
            return "The log cannot be read: " + e;
        }
    }

    private static String threads(Process process, Path dump) {
        // jcmd attaches by sending SIGQUIT, which would terminate any other program.
        if (process.info().command().filter(it -> it.endsWith("/java")).isEmpty()) {
            return "No thread dump: the process is not a running JVM.";
        }
        try {
            Files.deleteIfExists(dump);
            dumpThreads(process.pid(), dump);
            return Files.exists(dump)
                    ? "Threads (all of them are in %s):%n%s".formatted(dump, excerpt(Files.readString(dump)))
                    : "No thread dump: the JVM did not answer jcmd. It may be suspended, or in a long VM operation.";
        } catch (IOException e) {
            return "No thread dump: " + e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "No thread dump: interrupted.";
        }
    }

    /** Unlike {@code Thread.print}, this command includes virtual threads. */
    private static void dumpThreads(long pid, Path dump) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(
                        Path.of(Jvm.JAVA).resolveSibling("jcmd").toString(),
                        "-J-Dsun.tools.attach.attachTimeout=" + JCMD_TIMEOUT.toMillis(),
                        Long.toString(pid),
                        "Thread.dump_to_file",
                        "\"" + dump.toAbsolutePath() + "\"")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            jcmd.waitFor(JCMD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            jcmd.destroyForcibly();
        }
    }

    /** Selects the threads that are shutting something down, then blocked and virtual ones. Equal stacks appear once. */
    private static String excerpt(String dump) {
        var stacks = new HashSet<List<String>>();
        return Arrays.stream(dump.split("\\R\\R"))
                .filter(thread -> isShuttingDown(thread)
                        || BLOCKED_OR_VIRTUAL.matcher(thread).find())
                .sorted(Comparator.comparing(thread -> !isShuttingDown(thread)))
                .filter(thread -> stacks.add(thread.lines().skip(1).toList()))
                .limit(MAX_THREADS)
                .flatMap(thread -> thread.lines().limit(MAX_LINES_PER_THREAD))
                .collect(Collectors.joining("\n"));
    }

    private static boolean isShuttingDown(String thread) {
        return SHUTDOWN_FRAME.matcher(thread).find();
    }
}
