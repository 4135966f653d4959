package dev.warren.local.internal.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reads {@code /proc/PID/status}. */
public final class ProcessStatus {

    private ProcessStatus() {}

    /** Returns a field such as {@code Threads}, or {@code VmRSS} in KiB. Empty on another system than Linux. */
    public static OptionalLong number(long pid, String name) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
            return lines.filter(line -> line.startsWith(name + ":"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
