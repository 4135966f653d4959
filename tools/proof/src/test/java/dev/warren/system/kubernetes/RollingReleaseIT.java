package dev.warren.system.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.system.e2e.Audit;
import dev.warren.system.load.Customers;
import dev.warren.system.load.Edge;
import dev.warren.system.load.Orders;
import dev.warren.system.rig.Rig;
import dev.warren.system.rig.ServiceProcess;
import dev.warren.system.rig.SharedRig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A release as Kubernetes does it, with processes for pods: who asks once and never again sees no error, neither at the service itself nor by
 * way of another one.
 */
@ExtendWith(SharedRig.class)
@Tag("slow")
class RollingReleaseIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int PAUSE_MILLIS = 20;

    private final AtomicReference<Edge> endpoint = new AtomicReference<>();
    private final Queue<String> orderIds = new ConcurrentLinkedQueue<>();

    @Test
    void no_order_is_refused_while_instances_give_way_to_new_ones(Rig rig) throws Exception {
        String user = Customers.register(rig.edge("user-service"), 1, 0).getFirst();
        ServiceProcess first = rig.service("order-service");
        ServiceProcess second = rig.add("order-service");
        endpoint.set(first.edge());
        try (var threads = Executors.newScheduledThreadPool(4)) {
            Edge another = rig.edge("notification-service");
            var clients = Stream.<Supplier<Edge>>of(endpoint::get, endpoint::get, () -> another, () -> another)
                    .map(door -> new Client(door, user, threads))
                    .toList();
            replace(first, second, clients);
            replace(second, first, clients);
            threads.shutdown();
        }
        rig.remove(second);
        rig.awaitReady();
        Audit.of(rig, orderIds);
    }

    /** The old one is asked to stop when everybody has heard of the new one, for which the manifests have a pause. */
    private void replace(ServiceProcess old, ServiceProcess successor, List<Client> clients) {
        successor.launch();
        successor.awaitReady();
        endpoint.set(successor.edge());
        clients.forEach(Client::awaitAnswers);
        old.stop();
        clients.forEach(Client::awaitAnswers);
    }

    /** Places one order after the other, and none any more after the first that is not accepted. */
    private final class Client {

        private final AtomicInteger accepted = new AtomicInteger();
        private final Future<?> orders;

        Client(Supplier<Edge> door, String user, ScheduledExecutorService threads) {
            var order = Orders.order(user, "book", 1, "9.99", "pm_card_visa");
            Runnable place = () -> {
                try {
                    orderIds.add(door.get()
                            .post("/orders", order)
                            .expect(202)
                            .get("id")
                            .asText());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                accepted.incrementAndGet();
            };
            orders = threads.scheduleWithFixedDelay(place, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }

        /** Of two: the first may have been under way already. */
        void awaitAnswers() {
            int before = accepted.get();
            await().atMost(SOON).until(() -> orders.isDone() || accepted.get() > before + 1);
            if (orders.isDone()) {
                assertThat(orders).succeedsWithin(Duration.ZERO);
            }
        }
    }
}
