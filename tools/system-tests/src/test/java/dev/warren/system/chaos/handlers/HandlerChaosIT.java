package dev.warren.system.chaos.handlers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.fixtures.TestSeed;
import dev.warren.fixtures.TestTool;
import dev.warren.local.TestBroker;
import dev.warren.local.internal.servers.TestFolders;
import dev.warren.local.internal.system.Folders;
import dev.warren.local.internal.system.PrivateFile;
import dev.warren.system.rig.BesideTheSharedRig;
import java.nio.file.Path;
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
        Path folder = Path.of("target", "handler-chaos").toAbsolutePath();
        Databases.killAbandoned(folder, TestFolders.postgresPrograms());
        Folders.delete(folder);
        PrivateFile.createFolders(folder);

        try (var test = TestBroker.freshVhost();
                var run = new HandlerRun(
                        SEED,
                        folder,
                        TestFolders.postgresPrograms(),
                        new Vhost(test.host(), test.port(), test.name(), test.admin()))) {
            Outcome outcome = run.run(1, System.out::println);
            outcome.report().forEach(System.out::println);

            assertThat(outcome.violations()).as("see the logs in %s", folder).isEmpty();
            assertThat(outcome.faultCounts()).containsOnlyKeys(Fault.Kind.values());
            assertThat(outcome.behaviorCounts()).containsOnlyKeys(Behavior.values());
            assertThat(outcome.evidence().deadLetters()).isNotEmpty();
        }
    }
}
