package dev.warren.local.internal.junit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** This JVM and the processes below it. */
final class ProcessTree {
    /** Linux reports CPU time in hundredths of a second on all processors that Java supports. */
    private static final long MILLIS_PER_TICK = 10;

    private ProcessTree() {}

    /** Returns their CPU time. Only on Linux does it include the processes that have exited. */
    static long cpuMillis() {
        ProcessHandle jvm = ProcessHandle.current();
        return Stream.concat(Stream.of(jvm), jvm.descendants())
                .mapToLong(ProcessTree::cpuMillis)
                .sum();
    }

    private static long cpuMillis(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            // See proc_pid_stat(5): utime, stime, cutime and cstime are the fields 14 to 17, and the name is field 2.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return Stream.of(fields)
                            .skip(11)
                            .limit(4)
                            .mapToLong(Long::parseLong)
                            .sum()
                    * MILLIS_PER_TICK;
        } catch (IOException exitedOrNotLinux) {
            return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
        }
    }
}
