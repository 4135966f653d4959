package dev.warren.system.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.TcpProxy;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/** The short form of {@code ./warren bench --running}: every step, with too few orders for meaningful figures. */
@ExtendWith(SharedRig.class)
@Tag("slow")
@EnabledIfSystemProperty(named = "warren.benchmark", matches = "true", disabledReason = "it runs a benchmark")
@ExtendWith(NeedsLocalNode.class)
class BenchIT {

    private static final Plan SHORT =
            new Plan(20, 200, 10, 8, List.of(100), Duration.ofSeconds(1), Duration.ofSeconds(2), 1);

    @Test
    void measures_a_running_system_and_leaves_it_consistent(Rig rig) throws Exception {
        var measurement = new Bench(SHORT, Duration.ZERO, new ProgressBars("")).ofRunning(subject(rig, rig.live()));
        System.out.println(String.join("\n", measurement.lines()));

        assertThat(measurement.findings()).isEmpty();
        var figures = measurement.figures();
        // Earlier tests may still publish a few events.
        assertThat(figures.get("perOrder").get(Work.MESSAGES).asDouble()).isEqualTo(6, within(0.1));
        assertThat(figures.get("perOrder").get(Work.DELIVERIES).asDouble()).isEqualTo(5, within(0.1));
        assertThat(figures.get("perOrder").get(Work.TRANSACTIONS).asDouble()).isPositive();
        var size = measurement.runs().getFirst().size();
        assertThat(size.orders()).isGreaterThanOrEqualTo(20 + 200 + 100);
        assertThat(size.databases()).isPositive();
        assertThat(figures.get("ratioToBrokerLimit").asDouble()).isPositive().isFinite();
        assertThat(figures.get("latencyMs").fieldNames()).toIterable().containsExactly("closed loop", "100 orders/s");
        assertThat(figures.at("/latencyMs/100 orders~1s/p50").asDouble()).isPositive();
        for (String process : List.of("order-service", "notification-service", "broker", "database", "driver")) {
            assertThat(figures.get("cpuMsPerOrder").get(process).asDouble())
                    .as(process)
                    .isPositive();
        }
        assertThat(measurement.batches())
                .hasSize(rig.names().size())
                .allSatisfy((service, batches) ->
                        assertThat(batches.batches()).as(service).isPositive());
        assertThat(rig.broker().admin().get("vhosts").findValuesAsText("name")).doesNotContain(PerfTest.VHOST);
    }

    @Test
    void measures_what_a_system_costs_at_rest(Rig rig) throws Exception {
        IdleUsage usage = IdleUsage.of(subject(rig, rig.live()), Duration.ofSeconds(1));
        assertThat(usage.cores())
                .containsKeys("order-service", "broker", "database")
                .hasSize(6);
        assertThat(usage.residentMebibytes()).isBetween(100L, 4_000L);
        assertThat(usage.held().get("connections to the database")).isGreaterThanOrEqualTo(4);
        assertThat(usage.held().get("MiB resident in the broker")).isPositive();
        assertThat(usage.held().get("KiB in the outboxes")).isPositive();
    }

    @Test
    void an_unreadable_journal_is_a_finding_and_does_not_discard_the_results(Rig rig) {
        var live = rig.live();
        try (var proxy = TcpProxy.to(rig.broker().port())) {
            proxy.cut();
            var unreadable = new LiveSystem(
                    live.participants(),
                    live.databases(),
                    live.admin(),
                    live.vhost(),
                    live.admin().connections("127.0.0.1", proxy.port(), live.vhost()),
                    live.mails(),
                    live.stripe(),
                    live.edges(),
                    live.pids());

            assertThat(subject(rig, unreadable).checkConsistency(_ -> true))
                    .singleElement(STRING)
                    .contains("the journal cannot be read");
        }
    }

    private static Subject subject(Rig rig, LiveSystem live) {
        var pids = new LinkedHashMap<String, Long>();
        rig.services().stream()
                .filter(ServiceProcess::isAlive)
                .forEach(service -> pids.put(service.name(), service.pid()));
        pids.put("broker", rig.broker().pid());
        pids.put("database", rig.database().pid());
        return new Subject(
                URI.create("http://127.0.0.1:" + rig.service("order-service").port()),
                Optional.empty(),
                rig.edge("user-service"),
                Optional.empty(),
                live,
                pids,
                Broker.FIGURES_AGE);
    }
}
