package dev.warren.system.bench;

import dev.warren.local.internal.system.Command;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.bench.runner.CpuTime;
import dev.warren.system.topology.SystemTopology;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The resource usage of an idle system.
 *
 * @param cores by process
 * @param residentMebibytes of all services together
 * @param held what load must not leave behind, by what is counted
 */
record IdleUsage(
        Map<String, Double> cores, double transactionsPerSecond, long residentMebibytes, Map<String, Long> held) {

    private static final String OTHER_SESSIONS = """
            select count(*) from pg_stat_activity
            where datname = current_database() and usename is not null and pid <> pg_backend_pid()""";

    static IdleUsage of(Subject subject, Duration time) throws InterruptedException {
        long transactions = sum(subject, Work.COUNTS_TRANSACTIONS);
        var before = CpuTime.of(subject.pids());
        Thread.sleep(time);
        // Milliseconds for each millisecond.
        var cores = CpuTime.of(subject.pids()).millisPerUnitSince(before, Math.toIntExact(time.toMillis()));
        cores.keySet().retainAll(subject.pids().keySet());
        double perSecond = (sum(subject, Work.COUNTS_TRANSACTIONS) - transactions) / (double) time.toSeconds();
        long resident = SystemTopology.PARTICIPANTS.stream()
                .mapToLong(service -> residentKibibytes(subject, service.name()))
                .sum();
        return new IdleUsage(cores, perSecond, resident >> 10, held(subject));
    }

    private static Map<String, Long> held(Subject subject) {
        var size = Measurement.DataSize.of(subject);
        String connections = "vhosts/%s/connections"
                .formatted(ManagementApi.encoded(subject.live().vhost()));
        var held = new LinkedHashMap<String, Long>();
        held.put("MiB left by their last full GC", size.heap() >> 20);
        held.put("MiB resident in the broker", residentKibibytes(subject, "broker") >> 10);
        held.put("connections to the database", sum(subject, OTHER_SESSIONS));
        held.put("connections to the broker", (long)
                subject.live().admin().get(connections).size());
        held.put("messages in queues", size.messages());
        held.put("KiB in the outboxes", sum(subject, "select pg_total_relation_size('outbox')") >> 10);
        held.put("MiB in the databases", size.databases() >> 20);
        return held;
    }

    /** Sums all processes whose name has this prefix. */
    private static long residentKibibytes(Subject subject, String name) {
        return subject.pids().entrySet().stream()
                .filter(it -> it.getKey().startsWith(name))
                .map(it -> Command.of("ps", "-o", "rss=", "-p", it.getValue().toString()))
                .mapToLong(ps -> Long.parseLong(ps.run().lines().getFirst().strip()))
                .sum();
    }

    /** Sums a query over the databases of all services. */
    private static long sum(Subject subject, String query) {
        return SystemTopology.PARTICIPANTS.stream()
                .mapToLong(it -> subject.live().count(it.name(), query))
                .sum();
    }

    List<String> lines() {
        var figures = new LinkedHashMap<String, Double>();
        cores.forEach((process, used) -> figures.put("cores, " + process, used));
        figures.put(
                "cores, total", cores.values().stream().mapToDouble(it -> it).sum());
        figures.put("database transactions per second", transactionsPerSecond);
        figures.put("MiB resident in the services", (double) residentMebibytes);
        held.forEach((what, count) -> figures.put(what, (double) count));
        return figures.entrySet().stream()
                .map(it -> String.format(Locale.ROOT, "  %-34s %9.3f", it.getKey(), it.getValue()))
                .toList();
    }
}
