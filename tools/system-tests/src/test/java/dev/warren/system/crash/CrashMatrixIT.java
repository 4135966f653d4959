package dev.warren.system.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.Together;
import dev.warren.internal.support.FailPoint;
import dev.warren.messaging.database.Sql;
import dev.warren.system.crash.CrashMatrix.CrashPlan;
import dev.warren.system.crash.CrashMatrix.CrashPlan.Crash;
import dev.warren.system.e2e.Audit;
import dev.warren.system.load.Load;
import dev.warren.system.rig.Broker;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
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

    private static final Duration QUIET = Broker.FIGURES_AGE;

    private static final Set<FailPoint> AROUND_EFFECTS =
            Set.of(FailPoint.BEFORE_EFFECT, FailPoint.EFFECT_UNANSWERED, FailPoint.AFTER_EFFECT);

    /** Enough for a service to crash twice, each time at its fifth call at the latest. */
    private static final int ORDERS = 12;

    private final long seed = TestSeed.of(CrashMatrixIT.class);
    private final CrashMatrix matrix = new CrashMatrix(1, seed, QUIET);

    @Test
    void a_crash_at_a_fail_point_breaks_no_invariant(Rig shared) throws Exception {
        if (Boolean.getBoolean("warren.long")) {
            crashAtEveryPoint();
        } else {
            crashAroundEffects(shared);
        }
    }

    private void crashAroundEffects(Rig rig) throws Exception {
        Map<String, List<Crash>> plan = CrashPlan.of(1, seed).values().stream()
                .flatMap(List::stream)
                .filter(crash -> AROUND_EFFECTS.contains(crash.point()))
                .collect(Collectors.groupingBy(Crash::service));
        var load = new Load(rig.edge("order-service"));
        Audit.awaitQuiet(rig);
        Together.run(plan.keySet().stream().map(rig::service).map(service -> service::stop));
        List<String> accepted = load.place(ORDERS, 4);

        var outcomes = matrix.crash(rig, plan, crash -> {
            // The process has already ended. This notifies the audit that its emails may be sent again.
            rig.service(crash.service()).kill();
            expireLostCalls(rig, crash.service());
        });
        rig.awaitReady();

        assertThat(outcomes).as("seed %s", seed).hasSameSizeAs(AROUND_EFFECTS).allMatch(it -> it.failure() == null);
        Audit.ofOwnOrders(rig, accepted);
    }

    /** The next process would otherwise wait up to 30 seconds before it repeats a call. */
    private static void expireLostCalls(Rig rig, String service) {
        String table = service.equals("payment-service") ? "payments" : "notifications";
        try (var connection = rig.database().connect(service)) {
            Sql.update(
                    connection,
                    "update %s set deadline = now() where deadline > now() and status in ('CAPTURING', 'SENDING')"
                            .formatted(table));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void crashAtEveryPoint() throws IOException {
        var test = Site.ofTest("crash-matrix");
        var site = new Site(test.project(), test.folder(), test.programs(), CrashMatrix.ENVIRONMENT);
        Path history = site.folder().resolveSibling("crash-matrix.jsonl");
        Files.deleteIfExists(history);
        try (var rig = Rig.at(site)) {
            var result = matrix.run(rig, history, crash -> {});
            assertThat(result.violations()).as("seed %s", seed).isEmpty();
            assertThat(result.crashes()).isEqualTo(FailPoint.ofDeciders().length);
        }
    }
}
