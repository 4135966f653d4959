package dev.warren.system.launcher;

import dev.warren.local.internal.system.Jvm;
import java.util.ArrayList;
import java.util.List;

/** The flags of every service's JVM. */
final class ServiceJvm {

    /**
     * A service has no hot spot, so deep inlining costs more than it gains. Much of its code runs once per batch, and
     * with the default thresholds would stay in the slow profiling tier for thousands of orders. Containers get the
     * same flags from {@code deploy/docker/start}.
     */
    private static final List<String> COMPILER = List.of(
            "-XX:MaxInlineLevel=5",
            "-XX:FreqInlineSize=60",
            "-XX:InlineSmallCode=700",
            "-XX:CompileThresholdScaling=0.2");

    /** An idle service shrinks the old generation to its contents. The young one keeps its third of the heap. */
    private static final List<String> SHRINKING_HEAP = List.of(
            "-Xms56m", "-Xmn42m", "-XX:-ShrinkHeapInSteps", "-XX:MinHeapFreeRatio=10", "-XX:MaxHeapFreeRatio=20");

    private ServiceJvm() {}

    static List<String> flags() {
        var arguments = new ArrayList<>(List.of(
                "-Xmx128m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "--enable-native-access=ALL-UNNAMED"));
        arguments.addAll(COMPILER);
        // At low rates, each order begins with many TLB misses.
        arguments.addAll(Jvm.hugePages());
        arguments.add("-XX:+UseCompactObjectHeaders");
        arguments.addAll(SHRINKING_HEAP);
        if (System.getProperty("os.name").equals("Linux")) {
            // The C library keeps what the compilers have freed, a fifth of a service's memory.
            arguments.add("-XX:TrimNativeHeapInterval=30000");
        }
        return arguments;
    }
}
