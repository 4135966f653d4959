package dev.warren.system.e2e;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.Site;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@link ChurnIT} with three instances of every service, for the duration in {@code -Dwarren.churn}. */
@EnabledIfSystemProperty(named = "warren.churn", matches = ".+", disabledReason = "it needs the whole machine")
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class LongChurnIT {
    @Test
    void instances_of_every_service_die_freeze_and_come_for_long() throws Exception {
        var settings = Map.of(
                "MESSAGING_REGISTRY_INTERVAL", Churn.INTERVAL.toString(),
                "MESSAGING_REGISTRY_EXPIRY", Churn.EXPIRY.toString());
        try (Rig rig = Rig.at(Site.ofTest("churn").with(settings))) {
            var services = List.copyOf(rig.names());
            services.forEach(service -> Stream.of(1, 2).forEach(more -> rig.add(service)));
            rig.start();
            ChurnIT.churn(rig, services, Duration.parse(System.getProperty("warren.churn")));
        }
    }
}
