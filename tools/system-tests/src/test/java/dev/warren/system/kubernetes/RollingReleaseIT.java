package dev.warren.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.Together;
import dev.warren.system.demo.EventTap;
import dev.warren.system.demo.EventTap.ObservedEvent;
import dev.warren.system.e2e.Audit;
import dev.warren.system.http.Edge;
import dev.warren.system.load.Customers;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import dev.warren.system.rig.Site.Extras;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A release as Kubernetes does it, with processes for pods, which also rolls an event version back and out again. A client
 * that never retries sees no error, neither at the service itself nor through another service's gateway.
 *
 * <p>{@code -Dwarren.long=true} sends more traffic around each restart or fault.
 */
@ExtendWith(SharedRig.class)
@Tag("slow")
class RollingReleaseIT {

    private static final boolean LONG = Boolean.getBoolean("warren.long");
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String OLDER = "order.placed.v1";
    private static final String NEWER = "order.placed.v2";

    /** The limit for one client during one start or stop. */
    private static final int MAX_ORDERS = LONG ? Integer.MAX_VALUE : 30;

    /** The pauses spread a client's orders over the time that the step takes. */
    private static final Duration PAUSE_DURING_START = Duration.ofMillis(LONG ? 20 : 1000);

    /** Orders must still arrive when the old instance closes, which it delays while the gateway forwards to it. */
    private static final Duration PAUSE_DURING_STOP = Duration.ofMillis(LONG ? 20 : 300);

    private final Queue<String> orderIds = new ConcurrentLinkedQueue<>();
    private final Map<String, String> typeByOrder = new ConcurrentHashMap<>();
    private Edge gateway;
    private String user;

    @Test
    void no_order_is_refused_lost_or_parked_while_instances_give_way_to_ones_with_another_event_version(Rig rig)
            throws Exception {
        user = Customers.register(rig.edge("user-service"), 1, 0).getFirst();
        gateway = rig.edge("notification-service");
        ServiceProcess first = rig.service("order-service");
        ServiceProcess second = rig.add("order-service");

        try (var tap = new EventTap(rig.broker().administrator(), this::recordType)) {
            start(second, OLDER, first);
            assertPublishes(first, NEWER);
            stop(first, second);
            assertPublishes(second, OLDER);

            start(first, NEWER, second);
            assertPublishes(second, OLDER);
            stop(second, first);
        }
        rig.remove(second);
        rig.awaitReady();
        Audit.ofOwnOrders(rig, orderIds);
    }

    private void start(ServiceProcess successor, String type, ServiceProcess old) {
        orderDuring(PAUSE_DURING_START, old, () -> {
            successor.launch(new Extras(List.of(), Map.of("MESSAGING_VERSIONS", type)));
            successor.awaitReady();
        });
        assertPublishes(successor, type);
    }

    /** The old one is asked to stop when the gateway knows the new one, for which the manifests have a pause. */
    private void stop(ServiceProcess old, ServiceProcess successor) {
        await().atMost(SOON).until(() -> "UP".equals(gateway.known().get(successor.instance())));
        orderDuring(PAUSE_DURING_STOP, successor, old::stop);
    }

    /** Clients order at the gateway and at the instance that stays: before the step, during it and once after it. */
    private void orderDuring(Duration pause, ServiceProcess staying, Runnable step) {
        List<Edge> edges =
                LONG ? List.of(gateway, gateway, staying.edge(), staying.edge()) : List.of(gateway, staying.edge());
        var isOver = new AtomicBoolean();
        Stream<Runnable> clients = edges.stream().map(edge -> () -> {
            for (int i = 0; i < MAX_ORDERS && !isOver.get(); i++) {
                place(edge);
                LockSupport.parkNanos(pause.toNanos());
            }
        });
        edges.forEach(this::place);
        Together.run(Stream.concat(clients, Stream.of(() -> {
            try {
                step.run();
            } finally {
                isOver.set(true);
            }
        })));
        edges.forEach(this::place);
    }

    private void assertPublishes(ServiceProcess instance, String type) {
        String order = place(instance.edge());
        await().atMost(SOON).until(() -> typeByOrder.containsKey(order));
        assertThat(typeByOrder.get(order)).isEqualTo(type);
    }

    private void recordType(ObservedEvent event) {
        if (event.type().startsWith("order.placed.")) {
            typeByOrder.put(event.order(), event.type());
        }
    }

    private String place(Edge edge) {
        try {
            String id = edge.post("/orders", Orders.order(user, "book", 1, "9.99", "pm_card_visa"))
                    .expect(202)
                    .get("id")
                    .asText();
            orderIds.add(id);
            return id;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
