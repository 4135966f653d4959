package dev.warren.system.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats a measurement as a Markdown page. */
record MeasurementPage(Measurement measurement) {

    String text() {
        return String.format(
                Locale.ROOT,
                """
                # Benchmark results of %s

                ```text
                %s
                ```

                ![Latency](latency.svg)
                ![Batches](batches.svg)
                ![CPU time](cpu.svg)

                ## Batches

                %s

                ## Each run

                %s

                ## Method

                - After %,d warm-up orders, %,d orders were placed in a closed loop over %s connections. Latency was
                  then measured at %s, for %s s each. The measurement ran %s.
                - The load driver places each order over HTTP with an idempotency key. It runs on the same machine as
                  the system.
                - An order counts as accepted when its 202 response arrives. Its confirmation time is %s.
                - Latency is measured from the time an order was scheduled to be placed, even if it was sent later.
                - The CPU time of a process includes its running and exited child processes. It is counted from the
                  first order until the last order is confirmed, its user is notified, the broker has confirmed
                  its messages and its webhooks are delivered.
                - The broker's limit is the median rate of confirmed messages in RabbitMQ's PerfTest, divided by the
                  number of messages per order. PerfTest runs before and after the closed loop, and the two rates are
                  averaged: `PerfTest %s`

                %s

                ## Machine

                %s
                """,
                Report.TIME.format(measurement.at()),
                String.join("\n", measurement.lines()),
                batches(),
                runs(),
                measurement.plan().warmUp(),
                measurement.plan().orders(),
                measurement.plan().connections(),
                measurement.plan().rates().stream()
                        .map(rate -> rate + " orders/s")
                        .collect(Collectors.joining(" and ")),
                measurement.plan().duration().toSeconds(),
                times(),
                measurement.clock(),
                String.join(" ", PerfTest.options(measurement.plan().perfTestDuration())),
                consistency(),
                Machine.listed(measurement.machine()));
    }

    private String times() {
        int times = measurement.runs().size();
        return times == 1 ? "once" : times + " times; the results are the medians";
    }

    private String batches() {
        var services = measurement.batches();
        List<String> sizes =
                List.copyOf(services.values().iterator().next().shares().keySet());
        var rows = services.entrySet().stream()
                .map(service -> String.format(
                        Locale.ROOT,
                        "| %s | %.1f | %s |",
                        service.getKey(),
                        service.getValue().mean(),
                        service.getValue().shares().values().stream()
                                .map(share -> String.format(Locale.ROOT, "%.0f %%", 100 * share))
                                .collect(Collectors.joining(" | "))))
                .collect(Collectors.joining("\n"));
        return "| inputs per batch | mean | %s |\n|---|---:|%s\n%s"
                .formatted(String.join(" | ", sizes), "---:|".repeat(sizes.size()), rows);
    }

    private String runs() {
        return measurement.runs().stream()
                .map(run -> {
                    var figures = Figures.of(run);
                    return String.format(
                            Locale.ROOT,
                            "| %.0f | %.3f | %.0f | %.1f %% | %,d | %s | %s | %s |",
                            figures.get("ordersPerSecond").asDouble(),
                            figures.at("/cpuMsPerOrder/total").asDouble(),
                            figures.get("brokerLimitMessagesPerSecond").asDouble(),
                            100 * figures.get("ratioToBrokerLimit").asDouble(),
                            run.size().orders(),
                            run.size().messages(),
                            mebibytes(run.size().databases()),
                            mebibytes(run.size().heap()));
                })
                .collect(Collectors.joining("\n", """
                        | orders/s | CPU-ms per order | PerfTest, messages/s | ratio to the broker's limit | orders stored afterwards | messages in queues \
                        | MiB of databases | MiB of live heap in the services |
                        |---:|---:|---:|---:|---:|---:|---:|---:|
                        """, ""));
    }

    private static long mebibytes(long bytes) {
        return bytes >> 20;
    }

    private String consistency() {
        return measurement.findings().isEmpty()
                ? "The consistency check passed: orders, credit, payments, messages and notifications agree."
                : "**The consistency check failed or could not be completed.** Its findings follow the results above.";
    }
}
