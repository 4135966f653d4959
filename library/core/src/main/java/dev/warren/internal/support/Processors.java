package dev.warren.internal.support;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/** The load of the processors that the machine or container gives this process. Thread-safe. */
public final class Processors {

    private static final double SATURATED = 0.9;
    private static final long SAMPLE_NANOS = Duration.ofMillis(250).toNanos();

    /** A runtime image that was built with jlink may lack the module. */
    private static final boolean MEASURABLE =
            ModuleLayer.boot().findModule("jdk.management").isPresent();

    private static long sampledAt = System.nanoTime() - SAMPLE_NANOS;
    private static boolean saturated;

    private Processors() {}

    /** Returns false if the load is unknown. */
    public static synchronized boolean areSaturated() {
        if (MEASURABLE && System.nanoTime() - sampledAt >= SAMPLE_NANOS) {
            sampledAt = System.nanoTime();
            saturated = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                    && system.getCpuLoad() >= SATURATED;
        }
        return saturated;
    }
}
