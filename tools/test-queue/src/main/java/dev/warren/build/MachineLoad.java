package dev.warren.build;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** Adds up the CPU time of the whole machine. A JVM must have only one, because each reading resets the JDK's own. */
final class MachineLoad {
    private final OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private long lastReading = System.nanoTime();
    private long busyNanos;

    MachineLoad() {
        machine.getCpuLoad();
    }

    /** Returns the share of the CPU time that was used since the last reading, or a negative number if it is unknown. */
    synchronized double read() {
        double load = machine.getCpuLoad();
        long now = System.nanoTime();
        if (load > 0) {
            busyNanos += Math.round((now - lastReading) * load * machine.getAvailableProcessors());
        }
        lastReading = now;
        return load;
    }

    synchronized long busyNanos() {
        read();
        return busyNanos;
    }
}
