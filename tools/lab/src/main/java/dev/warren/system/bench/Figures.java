package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** The results of one or more runs, as a tree of names, so that the median of each figure can be taken. */
final class Figures {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The entries of the CPU times that are sums and not processes. */
    static final Set<String> SUMS = Set.of(CpuTime.WARREN, CpuTime.FAKES, "total");

    private Figures() {}

    static ObjectNode of(Measurement.Run run) {
        int orders = run.closed().stint().orders();
        double limit = run.limit().ordersPerSecond(run.work().messages() / orders);
        ObjectNode figures = of(run.closed())
                .put("acceptedPerSecond", run.closed().acceptedPerSecond())
                .put("brokerLimitOrdersPerSecond", limit)
                .put("brokerLimitMessagesPerSecond", run.limit().confirmedPerSecond())
                .put("ratioToBrokerLimit", run.closed().ordersPerSecond() / limit);
        ObjectNode confirmed = figures.putObject("latencyMs");
        ObjectNode accepted = figures.putObject("acceptedMs");
        run.stints().forEach(it -> {
            confirmed.set(it.stint().name(), JSON.valueToTree(it.confirmed().millis()));
            accepted.set(it.stint().name(), JSON.valueToTree(it.accepted().millis()));
        });
        ObjectNode paced = figures.putObject("cpuMsPerOrderAt");
        run.open().forEach(it -> paced.set(it.stint().name(), of(it).get("cpuMsPerOrder")));
        ObjectNode each = figures.putObject("perOrder");
        run.work().counts().forEach((what, count) -> each.put(what, count / orders));
        ObjectNode allocated = figures.putObject("allocatedBytesPerOrder");
        run.work().allocated().forEach((service, bytes) -> allocated.put(service, bytes / orders));
        return figures;
    }

    /** Of one stint alone. The total is of all that runs for the orders, the fakes and the driver included. */
    static ObjectNode of(Measured closed) {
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

    static ObjectNode of(Proxied proxied) {
        ObjectNode figures = JSON.createObjectNode().put("databaseDelayMs", proxied.delayMillis());
        figures.set("roundTripsPerOrder", JSON.valueToTree(proxied.roundTripsPerOrder()));
        figures.set("latencyMs", JSON.valueToTree(proxied.measured().confirmed().millis()));
        return figures;
    }

    static JsonNode median(List<? extends JsonNode> all) {
        if (!all.getFirst().isObject()) {
            return DoubleNode.valueOf(median(all.stream().mapToDouble(JsonNode::asDouble)));
        }
        ObjectNode medians = JSON.createObjectNode();
        all.getFirst()
                .fieldNames()
                .forEachRemaining(name -> medians.set(
                        name, median(all.stream().map(it -> it.get(name)).toList())));
        return medians;
    }

    /** The value in the middle; of an even number, the mean of the two that are. */
    static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        if (sorted.length == 0) {
            throw new IllegalArgumentException("Cannot compute a median without values");
        }
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    /** For people. */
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
        figures.get("latencyMs").properties().forEach(stint -> {
            lines.add(millis(stint.getKey() + ", 202", figures.get("acceptedMs").get(stint.getKey())));
            lines.add(millis(stint.getKey() + ", confirmed", stint.getValue()));
        });
        cpu(Stint.CLOSED, figures.get("cpuMsPerOrder"), lines);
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
                .formatted(Proxied.RATE, figures.get("databaseDelayMs").asDouble()));
        lines.add(millis("latency in ms, confirmed", figures.get("latencyMs")));
        lines.add("database round trips per order at %s orders/s".formatted(Proxied.RATE));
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
