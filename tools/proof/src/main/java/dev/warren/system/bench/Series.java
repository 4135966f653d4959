package dev.warren.system.bench;

import dev.warren.system.topology.SystemTopology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The results of one build in a comparison: for each figure, its value in every run. */
final class Series {
    private final Map<String, Map<String, List<Double>>> byLoad = new LinkedHashMap<>();

    void addSaturated(Measured measured) {
        add("saturated", "orders/s", measured.ordersPerSecond());
        addCpu("saturated", measured.cpuMsPerOrder());
    }

    void addAtRate(Measured measured) {
        addLatency(measured.stint().name(), measured);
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
        double services = SystemTopology.PARTICIPANTS.stream()
                .mapToDouble(it -> cpu.getOrDefault(it.name(), 0.0))
                .sum();
        double database = cpu.getOrDefault(CpuTime.DATABASE, 0.0);
        double broker = cpu.getOrDefault(CpuTime.BROKER, 0.0);
        double total = services + database + broker;
        add(load, "CPU-ms per order, services", services);
        add(load, "CPU-ms per order, database", database);
        add(load, "CPU-ms per order, broker", broker);
        add(load, "CPU-ms per order, total", total);
        add(load, "CPU-ms per order, with load generator", total + cpu.getOrDefault(CpuTime.DRIVER, 0.0));
        if (cpu.containsKey(CpuTime.OTHERS)) {
            add(load, "CPU-ms per order, rest of the machine", cpu.getOrDefault(CpuTime.OTHERS, 0.0));
        }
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
