package dev.warren;

import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.saga;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Order;
import dev.warren.Workshop.Step;
import dev.warren.fixtures.TestSeed;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A saga applies ordered events in commit order, whatever their role in it. */
@Tag("slow")
class OrderedSagasIT {

    private static final String QUEUE = Queues.ofSaga("draft");

    @Event(value = "workshop.opened.v1", ordered = true)
    record Opened(String draft) {}

    @Event(value = "workshop.signed.v1", ordered = true)
    record Signed(String draft) {}

    @Event(value = "workshop.dropped.v1", ordered = true)
    record Dropped(String draft) {}

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final AtomicBoolean failsOnce = new AtomicBoolean();

    private final SagaDefinition<Order> draft = saga("draft")
            .startsOn(Opened.class, it -> new Order(it.draft(), ""))
            .updatesOn(Step.class, (order, step) -> {
                if (failsOnce.getAndSet(false)) {
                    throw new IllegalStateException("once");
                }
                return new Order(order.id(), order.note() + step.number());
            })
            .cancelsOn(Dropped.class)
            .step(
                    "signature",
                    s -> s.completesOn(Signed.class, (order, it) -> new Order(order.id(), order.note() + "s"))
                            .timeout(ofMinutes(5)));

    OrderedSagasIT() throws SQLException {}

    private Warren start() throws InterruptedException {
        return workshop.start(workshop.service().saga(draft).publishes(Opened.class, Signed.class, Dropped.class));
    }

    private static List<Object> history(String key, Object last) {
        return List.of(new Opened(key), new Step(key, 1), new Step(key, 2), new Step(key, 3), last);
    }

    private List<String> results() throws SQLException {
        return workshop.texts("select status || ' ' || (data ->> 'note') from warren_sagas order by key");
    }

    @Test
    void starts_updates_replies_and_cancellations_are_applied_in_order_by_one_instance_and_by_two() throws Exception {
        long seed = TestSeed.of(OrderedSagasIT.class);
        Warren warren = start();
        try (var queues = new Queues(workshop)) {
            warren.pause("saga.draft");
            workshop.publish(history("a", new Signed("a")).toArray());
            queues.put(QUEUE, queues.take(QUEUE, 5).reversed());
            queues.awaitReady(QUEUE, 5);
            failsOnce.set(true);
            warren.resume("saga.draft");
            awaitPosition(warren, "draft", "a", "COMPLETED");
            assertThat(results()).containsExactly("COMPLETED 123s");

            warren.pause("saga.draft");
            var expected = new ArrayList<>(results());
            for (int i = 10; i < 30; i++) {
                String key = "b" + i;
                workshop.publish(history(key, i % 2 == 0 ? new Signed(key) : new Dropped(key))
                        .toArray());
                expected.add(i % 2 == 0 ? "COMPLETED 123s" : "COMPENSATED 123");
            }
            var shuffled = queues.take(QUEUE, 100);
            Collections.shuffle(shuffled, new Random(seed));
            warren.resume("saga.draft");
            start();
            queues.awaitConsumers(QUEUE, 2);
            queues.put(QUEUE, shuffled);

            await().until(() -> workshop.texts("select key from warren_sagas where status like 'COMP%ED'")
                            .size()
                    == expected.size());
            assertThat(results()).isEqualTo(expected);
            assertThat(workshop.texts("select message_id from held_events")).isEmpty();
        }
    }
}
