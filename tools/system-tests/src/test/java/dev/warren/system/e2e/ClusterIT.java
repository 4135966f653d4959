package dev.warren.system.e2e;

import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.NeedsLocalNode;
import dev.warren.system.load.Load;
import dev.warren.system.rig.BesideTheSharedRig;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A broker of three nodes goes on with two.
 *
 * <p>{@code -Dwarren.long=true} sends more traffic around each restart or fault.
 */
@BesideTheSharedRig
@Tag("slow")
@ExtendWith(NeedsLocalNode.class)
class ClusterIT {

    private static final int ORDERS = Boolean.getBoolean("warren.long") ? 300 : 48;

    @Test
    void the_node_that_leads_is_killed_under_load_and_comes_back_and_no_order_is_lost() throws Exception {
        var site = Site.ofTest("cluster").with(SharedRig.SLOWER_HEARTBEATS);
        try (var rig = Rig.onCluster(site).start()) {
            var load = new Load(rig.edge("order-service"));
            var placing = load.begin(ORDERS, 4).awaitAccepted(ORDERS / 4);
            rig.broker().kill();

            String order = load.place();
            await().until(() -> rig.edge("order-service")
                    .get("/orders/" + order)
                    .expect(200)
                    .get("status")
                    .asText()
                    .equals("CONFIRMED"));

            rig.broker().start();
            var all = new ArrayList<>(placing.all());
            all.add(order);
            Audit.of(rig, all);
        }
    }
}
