package dev.warren.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.Together;
import dev.warren.internal.support.FailPoint;
import dev.warren.messaging.database.Sql;
import dev.warren.system.chaos.runner.CrashFaults;
import dev.warren.system.chaos.runner.Fault;
import dev.warren.system.chaos.runner.FaultRunner;
import dev.warren.system.chaos.runner.FaultRunner.Applied;
import dev.warren.system.chaos.runner.RunFolder;
import dev.warren.system.chaos.runner.Workload;
import dev.warren.system.e2e.Audit;
import dev.warren.system.load.Load;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Crashes the shop around its calls of the payment provider and the mail server. The core's CrashIT covers the other fail
 * points. A long run crashes an isolated shop at all of them, as {@code ./warren crash-matrix} does.
 */
@ExtendWith(SharedRig.class)
@Order(SharedRig.LAST_AUDITED)
@Tag("slow")
class CrashMatrixIT {

    private static final Set<FailPoint> AROUND_EFFECTS =
            Set.of(FailPoint.BEFORE_EFFECT, FailPoint.EFFECT_UNANSWERED, FailPoint.AFTER_EFFECT);

    /** Enough for a service to crash twice, each time at its fifth call at the latest. */
    private static final int ORDERS = 12;

    private final long seed = TestSeed.of(CrashMatrixIT.class);
    private final Site site = Site.ofTest("crash-matrix");
    private final PrintWriter out = new PrintWriter(System.out);

    @Test
    void a_crash_at_a_fail_point_breaks_no_invariant(Rig shared) throws Exception {
        try (var folder = RunFolder.emptied(Path.of("target", "crash-matrix"), site.programs())) {
            if (Boolean.getBoolean("warren.long")) {
                crashAtEveryPoint(folder);
            } else {
                crashAroundEffects(shared, folder);
            }
        }
    }

    private void crashAtEveryPoint(RunFolder folder) throws Exception {
        var plan = Plan.crashMatrix(seed, 1, Broker.FIGURES_AGE);
        try (var rig = Rig.at(site.with(plan.environment()));
                var shop = new ShopWorkload(plan, rig, folder)) {
            var result = new FaultRunner<>(shop, folder, out)
                    .run(plan.schedule(), it -> CrashMatrixCommand.report(it, seed));

            assertThat(result.violations()).as("seed %s", seed).isEmpty();
            assertThat(result.faults()).hasSameSizeAs(FailPoint.ofDeciders());
        }
    }

    private void crashAroundEffects(Rig rig, RunFolder folder) throws Exception {
        Map<String, List<Crash>> crashes = Crash.schedule(1, seed).stream()
                .flatMap(List::stream)
                .filter(crash -> AROUND_EFFECTS.contains(crash.point()))
                .collect(Collectors.groupingBy(Crash::service));

        var result = new FaultRunner<>(new Backlog(rig, crashes), folder, out)
                .run(
                        List.copyOf(crashes.values()),
                        it -> List.of("crashes " + it.faults().size()));

        assertThat(result.violations()).as("seed %s", seed).isEmpty();
        assertThat(result.faults()).hasSameSizeAs(AROUND_EFFECTS);
    }

    /** A few orders in the shared shop, which wait for the services that will crash. */
    private static final class Backlog implements Workload<Crash> {
        private final Rig rig;
        private final Map<String, List<Crash>> crashes;
        private final CrashFaults faults = new CrashFaults();
        private List<String> accepted = List.of();

        Backlog(Rig rig, Map<String, List<Crash>> crashes) {
            this.rig = rig;
            this.crashes = crashes;
        }

        @Override
        public void start() throws Exception {
            var load = new Load(rig.edge("order-service"));
            Audit.awaitQuiet(rig);
            Together.run(crashes.keySet().stream().map(rig::service).map(service -> service::stop));
            accepted = load.place(ORDERS, 4);
        }

        @Override
        public Fault awaitDue(Crash crash) {
            ServiceProcess service = rig.service(crash.service());
            boolean isLast = crashes.get(crash.service()).getLast().equals(crash);
            Fault halt = faults.of(service, crash.point(), crash.nth(), isLast);
            return new Fault(halt.inject(), () -> {
                // The process has already ended. This notifies the audit that its emails may be sent again.
                service.kill();
                expireLostCalls(rig, crash.service());
                halt.revert().run();
            });
        }

        @Override
        public void awaitIdle() {
            rig.awaitReady();
        }

        @Override
        public List<String> check(List<Applied<Crash>> applied) {
            Audit.ofOwnOrders(rig, accepted);
            return List.of();
        }
    }

    /** The next process would otherwise wait up to 30 seconds before it repeats a call. */
    private static void expireLostCalls(Rig rig, String service) throws SQLException {
        String table = service.equals("payment-service") ? "payments" : "notifications";
        try (var connection = rig.database().connect(service)) {
            Sql.update(
                    connection,
                    "update %s set deadline = now() where deadline > now() and status in ('CAPTURING', 'SENDING')"
                            .formatted(table));
        }
    }
}
