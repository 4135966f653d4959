package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.warren.messaging.Retries;
import dev.warren.saga.benchmark.CpuTime;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.slf4j.LoggerFactory;

/**
 * Measures what waiting and failing retries cost ten healthy events per second. Run it with
 * {@code -Dwarren.benchmark=true -Dtest.flags=-XX:TieredStopAtLevel=4}.
 *
 * <p>The handlers have no names and no log. Latency runs from the start of the transaction to the handler. The waiting
 * retries are copies of one row, due in an hour.
 *
 * <p>In one run on two virtual cores, p50 and p99 were 6 and 12 ms without retries, 6 and 47 ms beside 500,000 waiting
 * ones (an outbox of 582 MB), and 27 and 502 ms when another 20,000 failed every minute. The database used 0.9, 3.1 and
 * 25 CPU-seconds per minute, or 1.2 CPU-ms for each failed attempt. On RabbitMQ 4.2, 20,000 events that each failed
 * three times took 141 s and 238 CPU-seconds with the default schedule. At 50 new events per second, a retry came 49 ms
 * after its delay at the median, and 112 ms at most.
 */
@EnabledIfSystemProperty(named = "warren.benchmark", matches = "true", disabledReason = "it only measures")
class RetryBenchmarkIT {

    @Event("stock.healthy.v1")
    record Healthy(long startedAt) {}

    @Event("stock.waiting.v1")
    record Waiting(int number) {}

    @Event("stock.failing.v1")
    record Failing(int number) {}

    private static final String WAITING = "from outbox where said_at > now() + interval '30 minutes'";

    @AutoClose
    private final Warehouse warehouse = new Warehouse();

    private final List<Long> latencies = new CopyOnWriteArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final Warren warren = warehouse.start(Warren.service("stock")
            .database(warehouse.database)
            .broker(warehouse.vhost.amqpUri().toString())
            .publishes(Healthy.class, Waiting.class, Failing.class)
            .on(Healthy.class, (it, transaction) -> latencies.add(System.nanoTime() - it.startedAt()))
            .on(Waiting.class, (it, transaction) -> fail())
            .on(Failing.class, (it, transaction) -> fail())
            .retries(Waiting.class, Retries.times(1, Duration.ofHours(1)))
            .retries(Failing.class, Retries.times(30, Duration.ofMinutes(1))));

    RetryBenchmarkIT() throws Exception {}

    @Test
    @Timeout(30 * 60)
    void healthy_events_pass_the_retries() throws Exception {
        ((Logger) LoggerFactory.getLogger("dev.warren")).setLevel(Level.ERROR);
        measure("warm-up", 1);
        measure("no retries", 1);

        publish(new Waiting(0));
        await().until(() -> warehouse.texts("select id " + WAITING).size() == 1);
        for (int i = 0; i < 10; i++) {
            warehouse.execute("insert into outbox select gen_random_uuid(), retry.* from generate_series(1, 50000),"
                    + " (select exchange, routing_key, properties, body, said_at, claimed_at " + WAITING
                    + " limit 1) as retry");
        }
        measure("500,000 wait", 1);

        for (int i = 0; i < 20_000; i++) {
            publish(new Failing(i));
        }
        await().until(() -> failures.get() > 20_000);
        assertThat(measure("20,000 also fail every minute", 3)).isGreaterThan(20_000);
    }

    /** Returns the number of failed attempts. */
    private int measure(String phase, int minutes) throws Exception {
        latencies.clear();
        int before = failures.get();
        int events = minutes * 600;
        CpuTime database = CpuTime.ofServer(warehouse.database);
        long start = System.nanoTime();
        for (int i = 0; i < events; i++) {
            Thread.sleep(Duration.ofMillis(100L * i).minusNanos(System.nanoTime() - start));
            publish(new Healthy(System.nanoTime()));
        }
        await().until(() -> latencies.size() == events);
        List<Long> sorted = latencies.stream().sorted().toList();
        int failed = failures.get() - before;
        System.out.printf(
                Locale.ROOT,
                "%s: p50 %.1f ms, p99 %.1f ms, %d failures, database %.0f CPU-ms per minute, outbox %s%n",
                phase,
                sorted.get(events / 2) / 1e6,
                sorted.get(events * 99 / 100) / 1e6,
                failed,
                database.millisPer(minutes),
                warehouse.texts("select pg_size_pretty(pg_total_relation_size('outbox'))"));
        return failed;
    }

    private void publish(Object event) throws Exception {
        warren.transact(transaction -> {
            warren.publish(transaction, event);
            return event;
        });
    }

    private void fail() {
        failures.incrementAndGet();
        throw new IllegalStateException("planned");
    }
}
