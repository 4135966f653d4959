package dev.warren.system.bench;

import dev.warren.local.internal.servers.RunningProcess;
import dev.warren.local.internal.system.PrivateFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The services and fakes of an isolated system. A file lists them, because a killed benchmark cannot stop them. */
final class StartedProcesses {
    private final Path file;
    private final Map<String, RunningProcess> processes = new LinkedHashMap<>();

    /** Kills the processes that an earlier benchmark left in the file. */
    StartedProcesses(Path file) {
        this.file = file;
        PrivateFile.readJson(file, RunningProcess[].class, "STATE_UNREADABLE").stream()
                .flatMap(Stream::of)
                .forEach(process -> process.stop(Duration.ZERO));
    }

    synchronized void add(String name, RunningProcess process) {
        processes.put(name, process);
        PrivateFile.writeJson(file, processes.values());
    }

    /** Returns the process ids by name, in the order of their start. */
    synchronized Map<String, Long> pids() {
        var pids = new LinkedHashMap<String, Long>();
        processes.forEach((name, process) -> pids.put(name, process.pid()));
        return pids;
    }

    synchronized void kill() {
        processes.values().forEach(process -> process.stop(Duration.ZERO));
    }
}
