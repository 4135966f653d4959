package dev.warren.system.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes the machine of a measurement, and its load beforehand. */
final class Machine {
    private static final Path PROCESSOR = Path.of("/proc/cpuinfo");

    private Machine() {}

    static Map<String, String> facts(Subject subject) {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        var facts = new LinkedHashMap<String, String>();
        facts.put("processors", "%s × %s".formatted(system.getAvailableProcessors(), processor()));
        facts.put("memory", String.format(Locale.ROOT, "%.1f GiB", system.getTotalMemorySize() / Math.pow(2, 30)));
        facts.put("system", "%s %s, %s".formatted(system.getName(), system.getVersion(), system.getArch()));
        facts.put("Java", System.getProperty("java.runtime.version"));
        facts.put("RabbitMQ", subject.live().admin().version());
        facts.put(
                "PostgreSQL",
                subject.live()
                        .rows("order-service", String.class, "select current_setting('server_version')")
                        .getFirst());
        facts.put("load average before", String.format(Locale.ROOT, "%.2f", system.getSystemLoadAverage()));
        return facts;
    }

    static String listed(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> "- %s: %s".formatted(fact.getKey(), fact.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private static String processor() {
        try (var lines = Files.lines(PROCESSOR)) {
            return lines.filter(line -> line.startsWith("model name"))
                    .map(line -> line.replaceFirst(".*:\\s*", ""))
                    .findFirst()
                    .orElse("unknown");
        } catch (IOException e) {
            // Only Linux has the file.
            return System.getProperty("os.arch");
        }
    }
}
