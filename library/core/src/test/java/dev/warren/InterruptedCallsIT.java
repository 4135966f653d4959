package dev.warren;

import static dev.warren.Orders.ORDER;
import static dev.warren.Orders.PAY;
import static dev.warren.Orders.REPAY;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.find;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static dev.warren.Orders.start;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Declined;
import dev.warren.messaging.Retries;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither a shutdown nor a broker outage holds up a call. */
@Tag("slow")
class InterruptedCallsIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    InterruptedCallsIT() throws SQLException {}

    private final List<String> keys = new CopyOnWriteArrayList<>();

    @Test
    void a_call_and_a_compensation_that_a_shutdown_interrupts_are_repeated_without_using_a_retry() throws Exception {
        var order = saga("order")
                .step("pay", s -> s.call(PAY, it -> it).timeout(ofHours(1)).retries(Retries.times(1, ofMillis(1))));
        var refund = saga("refund")
                .step(
                        "paid",
                        s -> s.compensate(REPAY, it -> it).timeout(ofHours(1)).compensationRetries(Retries.NONE))
                .sleep("wait", ofHours(1));
        var hanging = new Semaphore(0);
        Warren first = workshop.start(service(workshop, order)
                .saga(refund)
                .effect(PAY, (it, key) -> {
                    keys.add(key);
                    hanging.acquire();
                })
                .effect(REPAY, (it, key) -> hanging.acquireUninterruptibly()));
        try {
            start(first, order, ORDER);
            start(first, refund, ORDER);
            first.sagas().cancel("refund", "4711", "returned", "operator");
            await().until(() -> hanging.getQueueLength() == 2);
            first.close();
        } finally {
            hanging.release(2);
        }

        Warren second = workshop.start(service(workshop, order)
                .saga(refund)
                .effect(PAY, (it, key) -> failUntilThird(key))
                .effect(REPAY, (it, key) -> {}));

        awaitPosition(second, "order", "4711", "COMPLETED");
        awaitPosition(second, "refund", "4711", "COMPENSATED");
        assertThat(keys).hasSize(3).containsOnly(keys.getFirst());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_interrupted_call_is_repeated_before_it_is_compensated(boolean isCancelledFirst) throws Exception {
        var order = saga("order")
                .step("pay", s -> s.call(PAY, it -> it).timeout(ofHours(1)).compensate(REPAY, it -> it));
        Supplier<WarrenBuilder> service = () -> service(workshop, order)
                .effect(REPAY, (it, key) -> keys.add("repay"))
                .effect(PAY, (it, key) -> {
                    keys.add("pay");
                    new CountDownLatch(keys.size() == 1 ? 1 : 0).await();
                });
        try (Warren first = workshop.start(service.get())) {
            start(first, order, ORDER);
            await().until(() -> keys.size() == 1);
            if (isCancelledFirst) {
                first.sagas().cancel("order", "4711", "returned", "operator");
            }
        }
        // This keeps the call waiting until the cancellation rewrites its row.
        workshop.execute("update warren_saga_calls set since = now() + interval '1 hour' where " + !isCancelledFirst);
        Warren second = workshop.start(service.get());
        second.transact(it -> second.cancelSaga(it, order, "4711", "returned"));

        awaitPosition(second, "order", "4711", "COMPENSATED");
        assertThat(keys).containsExactly("pay", "pay", "repay");
    }

    private void failUntilThird(String key) throws IOException {
        keys.add(key);
        if (keys.size() < 3) {
            throw new IOException("unavailable");
        }
    }

    @Test
    void calls_are_made_and_retried_without_the_broker_while_other_timers_wait() throws Exception {
        var order = saga("order")
                .step("pay", s -> s.call(PAY, it -> it).timeout(ofHours(1)).retries(Retries.times(2, ofMillis(300))));
        var sleeper = saga("sleeper").sleep("wait", ofMillis(1)).cancelsOn(Declined.class);
        try (var closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            try (Warren warren = service(workshop, order)
                    .saga(sleeper)
                    .broker("amqp://127.0.0.1:" + closed.getLocalPort())
                    .effect(PAY, (it, key) -> failUntilThird(key))
                    .start()) {
                start(warren, sleeper, ORDER);
                start(warren, order, ORDER);

                awaitPosition(warren, "order", "4711", "COMPLETED");
                assertThat(find(warren, "sleeper", "4711").step()).isEqualTo("wait");
                assertThat(workshop.texts("select key from warren_saga_calls")).isEmpty();
            }
        }
    }

    @Test
    void only_the_call_of_a_process_that_is_gone_is_repeated_before_its_timeout() throws Exception {
        var order = saga("order")
                .step("pay", s -> s.call(PAY, it -> it).timeout(ofHours(1)).retries(Retries.NONE));
        var hanging = new Semaphore(0);
        Warren warren = workshop.start(service(workshop, order).effect(PAY, (it, key) -> {
            boolean isFirst = !keys.contains(key);
            keys.add(key);
            hanging.acquire(isFirst ? 1 : 0);
        }));
        start(warren, order, ORDER);
        start(warren, order, new Orders.Order("alive", null));
        await().until(() -> hanging.getQueueLength() == 2);

        workshop.execute("update warren_saga_calls set definition = gen_random_uuid() where key = '4711'");

        awaitPosition(warren, "order", "4711", "COMPLETED");
        assertThat(find(warren, "order", "alive").steps().get("pay").attempts()).isOne();
        hanging.release(2);
        awaitPosition(warren, "order", "alive", "COMPLETED");
        assertThat(keys).hasSize(3);
        assertThat(workshop.texts("select key from warren_saga_calls")).isEmpty();
    }
}
