package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.local.management.ManagementApi;
import dev.warren.system.bench.Work.Batches;
import dev.warren.system.bench.runner.Latency;
import dev.warren.system.bench.runner.Median;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All measurements of one system, with the result of the consistency check.
 *
 * @param clock describes the source of an order's confirmation time
 * @param proxied the runs through the database proxies; none for a system that was already running
 */
record Measurement(
        Instant at,
        Map<String, String> machine,
        Plan plan,
        String clock,
        Setting setting,
        List<Run> runs,
        List<ObjectNode> proxied,
        List<String> findings)
        implements Report {

    /** Adds the runs through the proxies, and the findings of the consistency check. */
    Measurement with(List<ObjectNode> throughProxies, List<String> found) {
        return new Measurement(at, machine, plan, clock, setting, runs, throughProxies, found);
    }

    ObjectNode figures() {
        var figures = Median.of(runs.stream().map(Figures::of).toList());
        if (!proxied.isEmpty()) {
            figures.set("throughProxy", Median.of(proxied));
        }
        return figures;
    }

    /** The confirmations of all runs, by load. */
    Map<String, Latency> confirmed() {
        return merged(
                runs.stream().flatMap(Run::loads).toList(),
                it -> Map.of(it.load().name(), it.confirmed()),
                Latency::plus);
    }

    Map<String, Batches> batches() {
        return merged(runs, run -> run.work().batches(), Batches::plus);
    }

    private static <T, V> Map<String, V> merged(
            List<T> from, Function<T, Map<String, V>> values, BinaryOperator<V> sum) {
        var merged = new LinkedHashMap<String, V>();
        from.forEach(it -> values.apply(it).forEach((name, value) -> merged.merge(name, value, sum)));
        return merged;
    }

    @Override
    public List<String> lines() {
        return Stream.of(List.of(setting.heading()), Figures.lines(figures()), findings)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public String json() {
        return figures().put("setting", setting.label()).toString();
    }

    @Override
    public String page() {
        return new MeasurementPage(this).text();
    }

    @Override
    public void writePlots(Path folder) throws IOException {
        Plots.write(this, folder);
    }

    /** @param brokerLimit the messages per second that the broker confirmed in PerfTest */
    record Run(LoadResult closed, Work work, double brokerLimit, List<LoadResult> open, DataSize size) {

        Stream<LoadResult> loads() {
            return Stream.concat(Stream.of(closed), open.stream());
        }
    }

    /**
     * The size of an idle system's data. Over many runs, it shows what grows without limit.
     *
     * @param messages in all queues, dead letters among them; streams are none
     * @param heap bytes that were alive in the services, all together, when each collected its old generation last
     */
    record DataSize(long orders, long messages, long databases, long heap) {

        /** Blocks for a dozen round trips; counting a million orders takes a tenth of a second. */
        static DataSize of(Subject subject) {
            return new DataSize(
                    subject.live().count("order-service", "select count(*) from orders"),
                    messages(subject),
                    SystemTopology.PARTICIPANTS.stream()
                            .mapToLong(participant -> subject.live()
                                    .count(participant.name(), "select pg_database_size(current_database())"))
                            .sum(),
                    (long) subject.sum("jvm_gc_live_data_size_bytes"));
        }

        private static long messages(Subject subject) {
            JsonNode queues = subject.live()
                    .admin()
                    .get("queues/" + ManagementApi.encoded(subject.live().vhost()));
            return queues.valueStream()
                    .filter(queue -> !queue.path("type").asText().equals("stream"))
                    .filter(queue -> !queue.path("name").asText().endsWith(".marker"))
                    .mapToLong(queue -> queue.path("messages").asLong())
                    .sum();
        }
    }
}
