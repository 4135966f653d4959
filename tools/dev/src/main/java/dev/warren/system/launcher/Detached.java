package dev.warren.system.launcher;

import dev.warren.local.RunningProcess;
import dev.warren.local.StartupWait;
import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Processes that outlive this one and its terminal. */
final class Detached {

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

    /**
     * Blocks until a new process listens on all the ports, and kills it if it does not.
     *
     * @throws LocalException with that code, and the cause from the log
     */
    static RunningProcess awaitPorts(RunningProcess process, List<Integer> ports, String code, String name, Path log) {
        boolean decided = StartupWait.of(process)
                .until(() -> !process.isAlive() || ports.stream().allMatch(Ports::answers));
        if (!decided || !process.isAlive()) {
            process.stop(Duration.ZERO);
            throw new LocalException(
                    code, "the %s did not start. From %s:%s".formatted(name, log, StartLog.cause(log, 0)));
        }
        return process;
    }

    static boolean isAdministrators(String variable) {
        return variable.startsWith("WARREN_AMQP_") || variable.startsWith("WARREN_JDBC_");
    }
}
