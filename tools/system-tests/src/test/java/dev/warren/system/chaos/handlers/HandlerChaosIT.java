package dev.warren.system.chaos.handlers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.TestTool;
import dev.warren.local.TestBroker;
import dev.warren.system.chaos.handlers.CallLog.Call;
import dev.warren.system.chaos.runner.FaultRunner;
import dev.warren.system.chaos.runner.RunFolder;
import dev.warren.system.rig.BesideTheSharedRig;
import dev.warren.system.rig.Site;
import java.io.PrintWriter;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The short form of {@code ./warren chaos --handlers}: each fault once. It comes first, because it needs no shop, and
 * other shops start faster after the shared one has written the CDS archives.
 */
@BesideTheSharedRig
@Order(0)
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class HandlerChaosIT {

    private static final long SEED = TestSeed.of(HandlerChaosIT.class, 7);

    @Test
    void misbehaving_handlers_lose_and_repeat_nothing_through_crashes_and_a_fail_over() throws Exception {
        TestTool.PGBOUNCER.orLeaveOut();
        Site site = Site.ofTest("handler-chaos");
        HandlerWorkload.killAbandoned(site.folder(), site.programs());

        try (var folder = RunFolder.emptied(site.folder(), site.programs());
                var test = TestBroker.freshVhost();
                var workload = new HandlerWorkload(
                        SEED,
                        true,
                        folder.path(),
                        site.programs(),
                        new Vhost(test.host(), test.port(), test.name(), test.admin()))) {
            var result = new FaultRunner<>(workload, folder, new PrintWriter(System.out))
                    .run(workload.schedule(), workload::report);

            assertThat(result.violations())
                    .as("see the logs in %s", folder.path())
                    .isEmpty();
            assertThat(result.faults()).map(it -> it.planned().kind()).containsOnly(HandlerFault.Kind.values());
            assertThat(workload.evidence().calls()).map(Call::behavior).containsOnly(Behavior.values());
            assertThat(workload.evidence().deadLetters()).isNotEmpty();
        }
    }
}
