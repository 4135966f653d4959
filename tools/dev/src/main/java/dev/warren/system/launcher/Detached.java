package dev.warren.system.launcher;

import dev.warren.local.LocalException;
import dev.warren.local.PrivateFile;
import dev.warren.local.RunningProcess;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Processes that outlive this one and its terminal. */
final class Detached {
    private static final int LOG_TAIL_BYTES = 64 * 1024;

    /** macOS has no setsid. With nohup, Ctrl-C in a script that ran {@code up} earlier would stop the process. */
    static final List<String> WITHOUT_SETSID = List.of("sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh");

    private Detached() {}

    /**
     * Starts and returns at once. The process is in a session of its own where there is {@code setsid}, and ignores
     * SIGHUP and SIGINT otherwise, so neither a closed terminal nor Ctrl-C there reaches it.
     *
     * @param folder in which it works
     * @throws LocalException {@code PROCESS_NOT_STARTED}
     */
    static RunningProcess start(List<String> program, Path folder, Map<String, String> environment, Path log) {
        List<String> command = new ArrayList<>();
        command.addAll(Files.isExecutable(Path.of("/usr/bin/setsid")) ? List.of("setsid") : WITHOUT_SETSID);
        command.addAll(program);
        PrivateFile.createFolders(log.resolveSibling(""));
        RotatingLog.rotateIfFull(log);
        long offset = log.toFile().length();
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        // A service knows its own user and database; the administrator's and the others' credentials are not for it.
        builder.environment().keySet().removeIf(Detached::isAdministrators);
        try {
            long pid = builder.start().pid();
            return RunningProcess.of(pid)
                    .orElseThrow(() -> new LocalException(
                            "PROCESS_NOT_STARTED",
                            "the process exited immediately:%s%nThe whole log is in %s"
                                    .formatted(StartLog.cause(log, offset), log)));
        } catch (IOException e) {
            throw new LocalException(
                    "PROCESS_NOT_STARTED", command.getFirst() + " could not be run: " + e.getMessage(), e);
        }
    }

    static boolean isAdministrators(String variable) {
        return variable.startsWith("WARREN_AMQP_") || variable.startsWith("WARREN_JDBC_");
    }

    /** The last lines of a log, indented, for an error message; of a service that refused its settings only what it said of them. */
    static String logTail(Path log) {
        try {
            List<String> lines = end(log);
            List<String> refused = RefusedSettings.in(lines);
            List<String> last =
                    refused.isEmpty() ? lines.subList(Math.max(0, lines.size() - 15), lines.size()) : refused;
            return "\n  " + String.join("\n  ", last);
        } catch (IOException e) {
            return " (cannot be read: " + e.getMessage() + ")";
        }
    }

    /** The last whole lines. */
    private static List<String> end(Path log) throws IOException {
        try (var tail = RotatingLog.fromEnd(log, LOG_TAIL_BYTES)) {
            byte[] bytes = tail.readNBytes(LOG_TAIL_BYTES);
            List<String> lines =
                    new String(bytes, StandardCharsets.UTF_8).lines().toList();
            return bytes.length < LOG_TAIL_BYTES || lines.size() < 2 ? lines : lines.subList(1, lines.size());
        }
    }

    /** What a service said at its end, if it did not start because of its settings. */
    static final class RefusedSettings {

        private static final Pattern SAID = Pattern.compile("\\S+ ERROR +SettingsCheck +(.*)");

        private RefusedSettings() {}

        /** @return its words without the log's, from the last start only; empty if it ended for another reason */
        static List<String> in(List<String> log) {
            var words = new ArrayList<String>();
            for (String line : log.reversed()) {
                Matcher said = SAID.matcher(line);
                if (!said.matches()) {
                    break;
                }
                words.addFirst(said.group(1));
                if (said.group(1).startsWith("SETTINGS: ")) {
                    break;
                }
            }
            return words;
        }
    }
}
