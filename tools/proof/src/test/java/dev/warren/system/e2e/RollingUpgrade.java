package dev.warren.system.e2e;

import dev.warren.system.load.Load;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * An older version of the system gives way to this one: {@code ./warren test --upgrade-from v0.1.0}. By its name it is left out wherever
 * tests are not named one by one.
 */
class RollingUpgrade {

    private static final Site NEWER = Site.ofTest("upgrade");
    private static final Site OLDER = new Site(
            Path.of(System.getProperty("warren.older")), NEWER.folder(), NEWER.programs(), NEWER.environment());

    @Test
    void instance_by_instance_under_load_and_nothing_is_lost() throws Exception {
        try (Rig rig = Rig.at(OLDER).start()) {
            var load = new Load(rig.edge("order-service"));
            var accepted = new ArrayList<String>();
            accepted.addAll(
                    replace(rig, load, "notification-service", "user-service", "payment-service", "order-service"));
            accepted.addAll(replace(rig, load, "order-service", "notification-service"));
            Audit.of(rig, accepted);
        }
    }

    /** Returns the orders that were placed meanwhile, at the edge of a service that stays. */
    private static List<String> replace(Rig rig, Load load, String door, String... services) throws Exception {
        var placing = load.through(rig.edge(door)).stream(8, Duration.ZERO);
        for (String service : services) {
            ServiceProcess older = rig.service(service);
            ServiceProcess newer = rig.add(service, NEWER.project());
            newer.launch();
            rig.awaitReady();
            rig.remove(older);
            rig.awaitReady();
        }
        return placing.stop();
    }
}
