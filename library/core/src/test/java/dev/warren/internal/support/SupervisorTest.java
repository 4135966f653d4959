package dev.warren.internal.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class SupervisorTest {
    private final List<Object> logged = new CopyOnWriteArrayList<>();
    private final List<Error> logFailures = new CopyOnWriteArrayList<>();
    private final AtomicInteger runs = new AtomicInteger();
    private final Error failure = new AssertionError("the job failed");
    private final Logger log = (Logger) Proxy.newProxyInstance(
            Logger.class.getClassLoader(), new Class<?>[] {Logger.class}, (proxy, method, arguments) -> {
                if (!logFailures.isEmpty()) {
                    throw logFailures.removeFirst();
                }
                return logged.add(arguments[2]);
            });
    private final Supervisor supervisor = new Supervisor(log, Duration.ofMillis(20));

    private void failOnce() {
        if (runs.incrementAndGet() == 1) {
            throw failure;
        }
    }

    @Test
    void a_job_is_logged_and_started_again_once_there_is_memory_to_log_with() {
        logFailures.addAll(List.of(new OutOfMemoryError(), new OutOfMemoryError()));

        supervisor.restarting("job", () -> false, this::failOnce).run();

        assertThat(runs).hasValue(2);
        assertThat(logged).containsExactly(failure);
        await().until(() -> supervisor.hasRegainedMemorySince(0));
        assertThat(supervisor.hasRegainedMemorySince(supervisor.outOfMemoryErrors()))
                .isFalse();
    }

    @Test
    void a_repeated_failure_is_logged_once_but_a_different_one_at_once() {
        var other = new NoClassDefFoundError();
        var failures = List.of(failure, failure, other).iterator();
        Supervisor.Job job = () -> {
            if (failures.hasNext()) {
                throw failures.next();
            }
        };

        new Supervisor(log, Duration.ofMillis(500))
                .restarting("job", () -> false, job)
                .run();

        assertThat(logged).containsExactly(failure, other);
    }

    @Test
    void a_broken_log_does_not_prevent_the_restart() {
        logFailures.add(new NoClassDefFoundError());

        supervisor.restarting("job", () -> false, this::failOnce).run();

        assertThat(runs).hasValue(2);
        assertThat(supervisor.outOfMemoryErrors()).isZero();
    }

    @Test
    void a_stopped_job_and_a_task_that_must_not_be_repeated_are_only_logged() {
        supervisor.restarting("job", () -> true, this::failOnce).run();
        assertThat(runs.getAndSet(0)).isOne();

        supervisor.once("task", this::failOnce).run();

        assertThat(runs).hasValue(1);
        assertThat(logged).containsExactly(failure, failure);
    }

    @Test
    void liveness_fails_while_a_job_keeps_failing_and_returns_when_it_runs_again() {
        var isBroken = new AtomicBoolean(true);
        var end = new CountDownLatch(1);
        supervisor
                .thread("job", () -> false, () -> {
                    if (isBroken.get()) {
                        throw failure;
                    }
                    end.await();
                })
                .start();

        await().until(() -> !supervisor.isAlive());
        isBroken.set(false);

        await().until(supervisor::isAlive);
        end.countDown();
    }
}
