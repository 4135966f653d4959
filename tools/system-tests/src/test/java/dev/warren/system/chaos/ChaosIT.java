package dev.warren.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.fixtures.TestSeed;
import dev.warren.system.chaos.Schedule.Plan;
import dev.warren.system.rig.BesideTheSharedRig;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import dev.warren.system.shop.AddedServiceReader;
import dev.warren.system.simulation.Situation;
import dev.warren.system.text.Progress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The short form of {@code ./warren chaos}: the schedule is always the same, except in a long run.
 *
 * <p>{@code -Dwarren.long=true} injects every kind of short fault. {@code -Pexamples} adds two services of other teams.
 */
@BesideTheSharedRig
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class ChaosIT {

    private static final long SEED = TestSeed.of(ChaosIT.class, 20261121);
    private static final int FAULTS =
            Boolean.getBoolean("warren.long") ? Kind.Menu.SHORT.kinds().size() : 6;

    @Test
    void faults_of_different_kinds_while_orders_are_placed_break_no_invariant() throws Exception {
        var plan = Plan.of(SEED, 50 * FAULTS, 0, Duration.ZERO, FAULTS, Kind.Menu.SHORT, Duration.ofSeconds(3));
        Site site = withExampleServices(Site.ofTest("chaos")).with(ChaosRun.ENVIRONMENT);
        var folder = RunFolder.emptied(Path.of("target", "chaos"));
        folder.write(plan);
        try (var rig = Rig.at(site);
                var bar = Progress.of("chaos", plan.orders()).build()) {
            var run = new ChaosRun(plan, rig.start(), folder, bar);
            Outcome outcome = run.run();
            folder.write(outcome);
            System.out.println(new Report(outcome).timeline().collect(Collectors.joining("\n")) + "\n" + outcome);

            assertThat(outcome.violations()).as("seed %s", SEED).isEmpty();
            assertThat(outcome.accepted()).isEqualTo(plan.orders());
            assertThat(outcome.kinds()).isEqualTo(FAULTS);
            assertThat(run.held()).as("refused fulfillments of refunded orders").isPositive();
            assertThat(run.export().movements()).containsKeys("sale", "refund");
            assertThat(run.situations())
                    .containsKeys(
                            Situation.FULFILLED,
                            Situation.FREE_AND_CONFIRMED,
                            Situation.NO_CREDIT_LIMIT,
                            Situation.ADDRESS_CHANGED,
                            Situation.SHIPPED_IN_PARTS,
                            Situation.SHIPMENT_CORRECTED,
                            Situation.RETURNED,
                            Situation.UNITS_CANCELLED);
        }
    }

    /** Only a build with {@code -Pexamples} has these services of other teams. They are killed during the run, too. */
    private static Site withExampleServices(Site site) {
        if (!Boolean.getBoolean("warren.test.examples")) {
            return site;
        }
        var guests = AddedServiceReader.in(List.of(
                site.project().resolve("examples/plain-java"), site.project().resolve("examples/loyalty")));
        return new Site(site.project(), site.folder(), site.programs(), site.environment(), guests);
    }
}
