package dev.warren.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.local.Await;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Load;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Orders travel the whole way, and go on when a part of the system is stopped.
 *
 * <p>{@code -Dwarren.long=true} sends more traffic around each restart or fault.
 */
@ExtendWith(SharedRig.class)
@Order(SharedRig.EARLY)
@Tag("slow")
class JourneyIT extends Journeys {

    private static final boolean LONG = Boolean.getBoolean("warren.long");
    private static final int ORDERS_PER_STOP = LONG ? 200 : 16;

    private static Rig rig;

    @BeforeAll
    static void start(Rig shared) {
        rig = shared;
    }

    @Override
    LiveSystem system() {
        return rig.live();
    }

    @Override
    int concurrentOrders() {
        return LONG ? 1000 : 64;
    }

    @Override
    Edge mailServer() {
        return new Edge(rig.mails().uri());
    }

    @Override
    void audit(Collection<String> accepted) {
        Audit.ofOwnOrders(rig, accepted);
    }

    @Test
    void a_stop_of_each_service_in_the_middle_loses_nothing() throws Exception {
        var load = new Load(rig.edge("order-service"));
        var accepted = new ArrayList<String>();
        for (ServiceProcess service : rig.services()) {
            var placing = load.begin(ORDERS_PER_STOP, 8).awaitAccepted(ORDERS_PER_STOP / 2);
            Stops.gracefully(service);
            service.launch();
            service.awaitReady();
            accepted.addAll(placing.all());
        }
        rig.awaitReady();
        Audit.ofOwnOrders(rig, accepted);
    }

    /** With the least rights that each service has on the broker. */
    @Test
    void a_user_is_known_with_the_orders_until_the_one_who_answers_is_gone_from_every_edge() throws Exception {
        var orders = rig.edge("order-service");
        String user = new Load(orders).users().getFirst();
        await().untilAsserted(() -> {
            var known = orders.get("/users/" + user + "/orders").expect(200);
            assertThat(known.get("degraded").asBoolean()).isFalse();
            assertThat(known.at("/user/id").asText()).isEqualTo(user);
        });
        // A lookup that misses its deadline is answered with 200, as degraded.
        await().until(
                        () -> orders.get("/users/019a0b1c-2d3e-7f40-8a1b-2c3d4e5f6071/orders")
                                .status(),
                        it -> it == 404);
        var gone = rig.service("user-service");
        Audit.awaitQuiet(rig);
        Stops.gracefully(gone);
        var unknown = orders.get("/users/" + user + "/orders").expect(200);
        assertThat(unknown.get("degraded").asBoolean()).isTrue();
        assertThat(unknown.get("user").isNull()).isTrue();

        for (ServiceProcess other : rig.services()) {
            assertThat(other == gone
                            || Await.until(
                                    Duration.ofMinutes(2), () -> !other.known().contains(gone.instance())))
                    .as("%s forgets %s", other.instance(), gone.instance())
                    .isTrue();
        }
        gone.launch();
        rig.awaitReady();
        Audit.awaitQuiet(rig);
        assertThat(gone.metric("warren_messages_duplicate.*"))
                .as("redelivered after a quiet stop")
                .isZero();
    }
}
