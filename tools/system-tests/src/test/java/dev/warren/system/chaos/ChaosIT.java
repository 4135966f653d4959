package dev.warren.system.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.fixtures.TestSeed;
import dev.warren.local.internal.system.Jvm;
import dev.warren.system.chaos.runner.FaultRunner;
import dev.warren.system.chaos.runner.RunFolder;
import dev.warren.system.rig.BesideTheSharedRig;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import dev.warren.system.shop.AddedServiceReader;
import dev.warren.system.simulation.Situation;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
    private static final boolean IS_LONG = Boolean.getBoolean("warren.long");
    private static final int FAULTS = IS_LONG ? Kind.Scope.SHORT.kinds().size() : 6;

    /** Two or more orders arrive each second, so several of them meet each fault. */
    private static final int ORDERS = (IS_LONG ? 50 : 25) * FAULTS;

    /** Only a suspended service needs frequent heartbeats, and only a deleted binding needs frequent checks. */
    private static final Map<String, String> SLOWER_TIMERS = Map.of(
            "MESSAGING_REGISTRY_INTERVAL", "1500ms",
            "MESSAGING_REGISTRY_EXPIRY", "4500ms",
            "MESSAGING_BINDINGS_INTERVAL", "30s");

    @Test
    void faults_of_different_kinds_while_orders_are_placed_break_no_invariant() throws Exception {
        var faults = Schedule.of(SEED, Kind.Scope.SHORT.kinds(), FAULTS);
        var plan = Plan.chaos(SEED, faults, ORDERS, 0, Duration.ZERO, Duration.ofSeconds(3));
        Site site = withExampleServices(Site.ofTest("chaos"))
                .with(plan.environment())
                .with(IS_LONG ? Map.of() : SLOWER_TIMERS);
        try (var folder = RunFolder.emptied(Path.of("target", "chaos"), site.programs());
                var rig = Rig.at(site);
                var shop = new ShopWorkload(plan, rig, folder)) {
            var result =
                    new FaultRunner<>(shop, folder, new PrintWriter(System.out)).run(plan.schedule(), shop::report);

            assertThat(result.violations()).as("seed %s", SEED).isEmpty();
            assertThat(shop.accepted()).isEqualTo(ORDERS);
            assertThat(result.faults())
                    .map(it -> it.planned().kind())
                    .doesNotHaveDuplicates()
                    .hasSize(FAULTS);
            assertThat(shop.held())
                    .as("refused fulfillments of refunded orders")
                    .isPositive();
            assertThat(shop.export().movements()).containsKeys("sale", "refund");
            assertThat(shop.situations())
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
        // Their commands are fixed, so they get the flags of the rig's JVMs through the environment.
        var flags = Map.of("JDK_JAVA_OPTIONS", "-XX:+UseSerialGC " + String.join(" ", Jvm.SHORT_LIVED));
        return new Site(site.project(), site.folder(), site.programs(), site.environment(), guests).with(flags);
    }
}
