package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.system.bench.runner.CpuTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The results of one or more runs, as a tree of names, so that the median of each figure can be taken. */
final class Figures {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The entries of the CPU times that are sums and not processes. */
    static final Set<String> SUMS = Set.of(CpuTime.WARREN, CpuTime.FAKES, "total");

    private Figures() {}

    static ObjectNode of(Measurement.Run run) {
        int orders = run.closed().load().orders();
        double limit = run.brokerLimit() / (run.work().messages() / orders);
        ObjectNode figures = of(run.closed())
                .put("acceptedPerSecond", run.closed().acceptedPerSecond())
                .put("brokerLimitOrdersPerSecond", limit)
                .put("brokerLimitMessagesPerSecond", run.brokerLimit())
                .put("ratioToBrokerLimit", run.closed().ordersPerSecond() / limit);
        ObjectNode confirmed = figures.putObject("latencyMs");
        ObjectNode accepted = figures.putObject("acceptedMs");
        run.loads().forEach(it -> {
            confirmed.set(it.load().name(), JSON.valueToTree(it.confirmed().millis()));
            accepted.set(it.load().name(), JSON.valueToTree(it.accepted().millis()));
        });
        ObjectNode paced = figures.putObject("cpuMsPerOrderAt");
        run.open().forEach(it -> paced.set(it.load().name(), of(it).get("cpuMsPerOrder")));
        ObjectNode each = figures.putObject("perOrder");
        run.work().counts().forEach((what, count) -> each.put(what, count / orders));
        ObjectNode allocated = figures.putObject("allocatedBytesPerOrder");
        run.work().allocated().forEach((service, bytes) -> allocated.put(service, bytes / orders));
        return figures;
    }

    /** Returns the figures of one load. The total CPU time includes the fakes and the load generator. */
    static ObjectNode of(LoadResult closed) {
        var cpu = new LinkedHashMap<>(closed.cpuMsPerOrder());
        Double others = cpu.remove(CpuTime.OTHERS);
        double total = cpu.values().stream().mapToDouble(it -> it).sum();
        cpu.put(CpuTime.WARREN, CpuTime.sumOf(CpuTime.WARREN, closed.cpuMsPerOrder()));
        cpu.put(CpuTime.FAKES, CpuTime.sumOf(CpuTime.FAKES, closed.cpuMsPerOrder()));
        cpu.put("total", total);
        ObjectNode figures = JSON.createObjectNode().put("ordersPerSecond", closed.ordersPerSecond());
        figures.set("cpuMsPerOrder", JSON.valueToTree(cpu));
        return others == null ? figures : figures.put("otherCpuMsPerOrder", others);
    }

    /** Returns the figures of a load through the proxies, given their round trips by service before and after it. */
    static ObjectNode ofProxied(Duration delay, LoadResult result, Map<String, Long> before, Map<String, Long> after) {
        ObjectNode figures = JSON.createObjectNode().put("databaseDelayMs", delay.toNanos() / 1e6);
        ObjectNode each = figures.putObject("roundTripsPerOrder");
        double orders = result.load().orders();
        after.forEach((service, count) -> each.put(service, (count - before.getOrDefault(service, 0L)) / orders));
        each.put("total", each.valueStream().mapToDouble(JsonNode::asDouble).sum());
        return figures.set("latencyMs", JSON.valueToTree(result.confirmed().millis()));
    }

    /** Formats the figures as text. */
    static List<String> lines(JsonNode figures) {
        var lines = new ArrayList<String>();
        lines.add("orders/s, closed loop");
        lines.add(row("accepted", figures.get("acceptedPerSecond"), 1, 0));
        lines.add(row("confirmed", figures.get("ordersPerSecond"), 1, 0));
        lines.add(row("broker's limit", figures.get("brokerLimitOrdersPerSecond"), 1, 0)
                + String.format(
                        Locale.ROOT,
                        "  (PerfTest: %.0f messages/s)",
                        figures.get("brokerLimitMessagesPerSecond").asDouble()));
        lines.add(row("confirmed, % of broker's limit", figures.get("ratioToBrokerLimit"), 100, 1));
        lines.add("latency in ms, from the time an order was scheduled to be placed");
        figures.get("latencyMs").properties().forEach(load -> {
            lines.add(millis(load.getKey() + ", 202", figures.get("acceptedMs").get(load.getKey())));
            lines.add(millis(load.getKey() + ", confirmed", load.getValue()));
        });
        cpu(Load.CLOSED, figures.get("cpuMsPerOrder"), lines);
        if (figures.has("otherCpuMsPerOrder")) {
            lines.add(row(CpuTime.OTHERS, figures.get("otherCpuMsPerOrder"), 1, 3) + "  (not in the total)");
        }
        figures.get("cpuMsPerOrderAt").properties().forEach(it -> cpu(it.getKey(), it.getValue(), lines));
        lines.add("per order, closed loop");
        figures.get("perOrder").properties().forEach(it -> lines.add(row(it.getKey(), it.getValue(), 1, 2)));
        figures.get("allocatedBytesPerOrder")
                .properties()
                .forEach(it -> lines.add(row("KiB allocated by " + it.getKey(), it.getValue(), 1 / 1024.0, 1)));
        if (figures.has("throughProxy")) {
            proxied(figures.get("throughProxy"), lines);
        }
        return lines;
    }

    private static void proxied(JsonNode figures, List<String> lines) {
        lines.add("%s orders/s through a database proxy that adds %s ms to each round trip"
                .formatted(Load.PROXIED_RATE, figures.get("databaseDelayMs").asDouble()));
        lines.add(millis("latency in ms, confirmed", figures.get("latencyMs")));
        lines.add("database round trips per order at %s orders/s".formatted(Load.PROXIED_RATE));
        figures.get("roundTripsPerOrder").properties().forEach(it -> lines.add(row(it.getKey(), it.getValue(), 1, 1)));
    }

    private static void cpu(String load, JsonNode cpu, List<String> lines) {
        lines.add("CPU-ms per order and share of the total, " + load);
        for (String group : List.of(CpuTime.WARREN, CpuTime.FAKES)) {
            List<String> processes = cpu.propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(it -> !SUMS.contains(it) && CpuTime.groupOf(it).equals(group))
                    .toList();
            if (!processes.isEmpty()) {
                lines.add(share(group.equals(CpuTime.WARREN) ? "Warren" : group, group, cpu));
                processes.forEach(process -> lines.add(share("  " + process, process, cpu)));
            }
        }
        lines.add(share("load generator", CpuTime.DRIVER, cpu));
        lines.add(row("total", cpu.get("total"), 1, 3));
    }

    private static String share(String label, String part, JsonNode cpu) {
        double percent = 100 * cpu.get(part).asDouble() / cpu.get("total").asDouble();
        return row(label, cpu.get(part), 1, 3) + String.format(Locale.ROOT, " %5.0f %%", percent);
    }

    private static String millis(String what, JsonNode shares) {
        return shares.properties().stream()
                .map(it -> String.format(
                        Locale.ROOT, "%s %7.1f", it.getKey(), it.getValue().asDouble()))
                .collect(Collectors.joining("  ", "  %-34s ".formatted(what), ""));
    }

    private static String row(String name, JsonNode value, double times, int digits) {
        return String.format(Locale.ROOT, "  %-34s %9." + digits + "f", name, times * value.asDouble());
    }
}
