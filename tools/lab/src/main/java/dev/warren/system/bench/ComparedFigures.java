package dev.warren.system.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.warren.system.bench.runner.CpuTime;
import dev.warren.system.launcher.StripePart;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Selects the figures that a comparison shows for one run, under their names in the report. */
final class ComparedFigures {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String CPU = "CPU-ms per order, ";

    /** The processes that are not Warren's, with their names in the report. */
    private static final List<Map.Entry<String, String>> OTHER_PROCESSES = List.of(
            Map.entry(StripePart.NAME, StripePart.NAME),
            Map.entry(CpuTime.MAIL_SERVER, CpuTime.MAIL_SERVER),
            Map.entry(CpuTime.DRIVER, "load generator"),
            Map.entry(CpuTime.OTHERS, "rest of the machine"));

    private ComparedFigures() {}

    static ObjectNode saturated(LoadResult result) {
        return withCpu(JSON.objectNode().put("orders/s", result.ordersPerSecond()), result);
    }

    static ObjectNode atRate(LoadResult result) {
        Map<String, Double> confirmed = result.confirmed().millis();
        ObjectNode figures =
                JSON.objectNode().put("p50 ms", confirmed.get("p50")).put("p99 ms", confirmed.get("p99"));
        return withCpu(
                figures.put("p50 ms of the response", result.accepted().millis().get("p50")), result);
    }

    /** Selects from {@link Figures#ofProxied}, which has no CPU time, because the proxies run in the load generator. */
    static ObjectNode proxied(JsonNode all) {
        ObjectNode figures = JSON.objectNode();
        List.of("p50", "p99").forEach(name -> figures.set(name + " ms", all.at("/latencyMs/" + name)));
        all.get("roundTripsPerOrder")
                .forEachEntry((service, count) -> figures.set("round trips per order, " + service, count));
        return figures;
    }

    /** Returns a name such as {@code 10 orders/s, database 1 ms away}. */
    static String proxyScenario(Duration delay) {
        String millis =
                BigDecimal.valueOf(delay.toNanos(), 6).stripTrailingZeros().toPlainString();
        return "%s orders/s, database %s ms away".formatted(Load.PROXIED_RATE, millis);
    }

    private static ObjectNode withCpu(ObjectNode figures, LoadResult result) {
        Map<String, Double> cpu = result.cpuMsPerOrder();
        figures.put(CPU + "Warren", CpuTime.sumOf(CpuTime.WARREN, cpu));
        cpu.forEach((process, millis) -> {
            if (CpuTime.groupOf(process).equals(CpuTime.WARREN)) {
                figures.put(CPU + "Warren: " + process, millis);
            }
        });
        OTHER_PROCESSES.stream()
                .filter(it -> cpu.containsKey(it.getKey()))
                .forEach(it -> figures.put(CPU + it.getValue(), cpu.get(it.getKey())));
        return figures;
    }
}
