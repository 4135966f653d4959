package dev.warren.system.launcher;

import dev.warren.local.errors.LocalException;
import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.servers.StartupWait;
import dev.warren.local.internal.system.Jvm;
import dev.warren.local.internal.system.Ports;
import dev.warren.local.internal.system.PrivateFile;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Starts each process of a shop, for {@code ./warren up}, the tests and the lab alike. Immutable.
 *
 * @param folder the working folder of the process
 * @param environment its variables, besides those that it inherits
 */
public record ProcessLauncher(List<String> command, Path folder, Map<String, String> environment) {

    /** macOS has no setsid. With nohup, Ctrl-C in a script that ran {@code up} earlier would stop the process. */
    static final List<String> WITHOUT_SETSID = List.of("sh", "-c", "trap '' HUP INT; exec \"$@\"", "sh");

    public static ProcessLauncher of(List<String> command) {
        return new ProcessLauncher(command, Path.of("."), Map.of());
    }

    /** A service that Maven has built. The flags follow those of {@link ServiceJvm}, so they can override them. */
    public static ProcessLauncher service(Path jar, List<String> flags) {
        List<String> command = Jvm.command(ServiceJvm.flags());
        command.addAll(flags);
        command.addAll(List.of("-jar", jar.toString()));
        return of(command);
    }

    /** An added service's {@code run} command. It gets our {@code java}, because the machine's may be too old. */
    public static ProcessLauncher shell(String command) {
        // With exec, a signal to the process reaches the service and not the shell.
        return of(List.of("sh", "-c", "PATH=$0/bin:$PATH; exec " + command, System.getProperty("java.home")));
    }

    public ProcessLauncher in(Path workingFolder) {
        return new ProcessLauncher(command, workingFolder, environment);
    }

    /** Adds variables, which replace earlier ones of the same name. */
    public ProcessLauncher with(Map<String, String> variables) {
        var all = new HashMap<>(environment);
        all.putAll(variables);
        return new ProcessLauncher(command, folder, all);
    }

    /**
     * Starts a child process that the caller must end, and returns at once. Its output is appended to the log.
     *
     * @throws LocalException {@code PROCESS_NOT_STARTED}
     */
    public Process start(Path log) {
        return start(command, Redirect.PIPE, log);
    }

    /**
     * Starts a process that outlives this one, and returns at once. It is in a separate session where there is
     * {@code setsid}, and ignores SIGHUP and SIGINT otherwise, so neither a closed terminal nor Ctrl-C reaches it.
     *
     * @throws LocalException {@code PROCESS_NOT_STARTED}
     */
    RunningProcess detach(Path log) {
        var words =
                new ArrayList<>(Files.isExecutable(Path.of("/usr/bin/setsid")) ? List.of("setsid") : WITHOUT_SETSID);
        words.addAll(command);
        RotatingLog.rotateIfFull(log);
        long offset = log.toFile().length();
        Process process = start(words, Redirect.from(new File("/dev/null")), log);
        return RunningProcess.of(process.pid())
                .orElseThrow(() -> new LocalException(
                        "PROCESS_NOT_STARTED",
                        "the process exited immediately:%s%nThe whole log is in %s"
                                .formatted(StartLog.cause(log, offset), log)));
    }

    private Process start(List<String> words, Redirect input, Path log) {
        PrivateFile.createFolders(log.resolveSibling(""));
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectInput(input)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        // A service gets the credentials of its own user and database, and not the administrator's.
        builder.environment().keySet().removeIf(ProcessLauncher::isAdministrators);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new LocalException(
                    "PROCESS_NOT_STARTED", words.getFirst() + " could not be run: " + e.getMessage(), e);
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
