package dev.warren.system.bench;

import dev.warren.system.launcher.StripePart;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The results of one build in a comparison: for each figure, its value in every run. */
final class Series {
    /** The processes that are not Warren's, with their names in the report. */
    private static final List<Map.Entry<String, String>> APART = List.of(
            Map.entry(StripePart.NAME, StripePart.NAME),
            Map.entry(CpuTime.MAIL_SERVER, CpuTime.MAIL_SERVER),
            Map.entry(CpuTime.DRIVER, "load generator"),
            Map.entry(CpuTime.OTHERS, "rest of the machine"));

    private final Map<String, Map<String, List<Double>>> byLoad = new LinkedHashMap<>();

    void addSaturated(Measured measured) {
        add("saturated", "orders/s", measured.ordersPerSecond());
        addCpu("saturated", measured.cpuMsPerOrder());
    }

    void addAtRate(Measured measured) {
        addLatency(measured.stint().name(), measured);
        add(
                measured.stint().name(),
                "p50 ms of the response",
                measured.accepted().millis().getOrDefault("p50", Double.NaN));
        addCpu(measured.stint().name(), measured.cpuMsPerOrder());
    }

    /** Omits CPU time, because the proxies run in the process of the load generator. */
    void addProxied(Proxied proxied) {
        addLatency(proxied.load(), proxied.measured());
        proxied.roundTripsPerOrder()
                .forEach((service, count) -> add(proxied.load(), "round trips per order, " + service, count));
    }

    private void addLatency(String load, Measured measured) {
        Map<String, Double> millis = measured.confirmed().millis();
        List.of("p50", "p99").forEach(name -> add(load, name + " ms", millis.getOrDefault(name, Double.NaN)));
    }

    private void addCpu(String load, Map<String, Double> cpu) {
        add(load, "CPU-ms per order, Warren", CpuTime.sumOf(CpuTime.WARREN, cpu));
        cpu.forEach((process, millis) -> {
            if (CpuTime.groupOf(process).equals(CpuTime.WARREN)) {
                add(load, "CPU-ms per order, Warren: " + process, millis);
            }
        });
        APART.stream()
                .filter(it -> cpu.containsKey(it.getKey()))
                .forEach(it -> add(load, "CPU-ms per order, " + it.getValue(), cpu.getOrDefault(it.getKey(), 0.0)));
    }

    private void add(String load, String figure, double value) {
        byLoad.computeIfAbsent(load, it -> new LinkedHashMap<>())
                .computeIfAbsent(figure, it -> new ArrayList<>())
                .add(value);
    }

    List<String> loads() {
        return List.copyOf(byLoad.keySet());
    }

    List<String> figures(String load) {
        return List.copyOf(byLoad.getOrDefault(load, Map.of()).keySet());
    }

    List<Double> runs(String load, String figure) {
        return List.copyOf(byLoad.getOrDefault(load, Map.of()).getOrDefault(figure, List.of()));
    }

    double median(String load, String figure) {
        return Figures.median(runs(load, figure).stream().mapToDouble(it -> it));
    }
}
