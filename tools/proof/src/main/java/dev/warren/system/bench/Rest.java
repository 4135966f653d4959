package dev.warren.system.bench;

import dev.warren.local.Command;
import dev.warren.system.topology.SystemTopology;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What a system costs while nobody orders.
 *
 * @param cores by process
 * @param residentMebibytes of all services together
 */
record Rest(Map<String, Double> cores, double transactionsPerSecond, long residentMebibytes) {

    /** Blocks for so long. */
    static Rest of(Subject subject, Duration time) throws InterruptedException {
        long transactions = transactions(subject);
        var before = CpuTime.of(subject.pids());
        Thread.sleep(time);
        // Milliseconds for each millisecond.
        var cores = CpuTime.of(subject.pids()).perOrderSince(before, Math.toIntExact(time.toMillis()));
        cores.keySet().retainAll(subject.pids().keySet());
        long kibibytes = subject.pids().entrySet().stream()
                .filter(it -> SystemTopology.PARTICIPANTS.stream()
                        .anyMatch(service -> it.getKey().startsWith(service.name())))
                .map(Map.Entry::getValue)
                .mapToLong(pid -> Long.parseLong(Command.of("ps", "-o", "rss=", "-p", pid.toString())
                        .run()
                        .lines()
                        .getFirst()
                        .strip()))
                .sum();
        return new Rest(cores, (transactions(subject) - transactions) / (double) time.toSeconds(), kibibytes >> 10);
    }

    private static long transactions(Subject subject) {
        return SystemTopology.PARTICIPANTS.stream()
                .mapToLong(it -> subject.live().count(it.name(), Work.COUNTS_TRANSACTIONS))
                .sum();
    }

    List<String> lines() {
        var figures = new LinkedHashMap<String, Double>();
        cores.forEach((process, used) -> figures.put("cores, " + process, used));
        figures.put(
                "cores, in all", cores.values().stream().mapToDouble(it -> it).sum());
        figures.put("database transactions a second", transactionsPerSecond);
        figures.put("MiB resident in the services", (double) residentMebibytes);
        return figures.entrySet().stream()
                .map(it -> String.format(Locale.ROOT, "  %-34s %9.3f", it.getKey(), it.getValue()))
                .toList();
    }
}
