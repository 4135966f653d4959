package dev.warren.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.chaos.Schedule.Plan;
import dev.warren.system.launcher.Guests;
import dev.warren.system.rig.BesideTheSharedRig;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import dev.warren.system.text.Progress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The short form of {@code ./warren chaos}: a schedule that is always the same. */
@BesideTheSharedRig
@EnabledIfSystemProperty(named = "warren.long", matches = "true", disabledReason = "it takes several minutes")
@Tag("slow")
class ChaosIT {

    private static final long SEED = 20261121;
    private static final int FAULTS = 6;

    @Test
    void six_faults_of_six_kinds_while_orders_are_placed_break_no_invariant() throws Exception {
        run(Site.ofTest("chaos"));
    }

    /** Of what {@code -Pexamples} has built. */
    @Test
    void nor_with_services_of_others_that_are_killed_meanwhile() throws Exception {
        Site usual = Site.ofTest("chaos");
        var guests = Guests.in(List.of(
                usual.project().resolve("examples/plain-java"),
                usual.project().resolve("tools/released/points-service")));
        run(new Site(usual.project(), usual.folder(), usual.programs(), usual.environment(), guests));
    }

    private static void run(Site where) throws Exception {
        var plan = Plan.of(SEED, 300, 0, Duration.ZERO, FAULTS, Kind.Menu.SHORT, Duration.ofSeconds(3));
        Site site = where.with(ChaosRun.ENVIRONMENT);
        var folder = RunFolder.emptied(Path.of("target", "chaos"));
        folder.write(plan);
        try (var rig = Rig.at(site);
                var bar = Progress.of("chaos", plan.orders()).build()) {
            Outcome outcome = new ChaosRun(plan, rig.start(), folder, bar).run();
            folder.write(outcome);
            System.out.println(new Report(outcome).timeline().collect(Collectors.joining("\n")) + "\n" + outcome);

            assertThat(outcome.violations()).as("seed %s", SEED).isEmpty();
            assertThat(outcome.accepted()).isEqualTo(plan.orders());
            assertThat(outcome.kinds()).isEqualTo(FAULTS);
        }
    }
}
