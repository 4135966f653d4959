package dev.warren;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.internal.spi.Operations;
import dev.warren.internal.spi.ScheduledEvents;
import dev.warren.internal.spi.Statistics;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import dev.warren.saga.Effect;
import dev.warren.saga.SagaDefinition;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Rate limits and circuit breakers of handlers and effects. {@code -Dwarren.long=true} makes the outage last five minutes. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class LimitsIT {

    record Sale(String name) {}

    sealed interface Text {}

    @Event("workshop.greeting.v1")
    record Greeting(int number) implements Text {}

    @Event("workshop.reminder.v1")
    record Reminder(int number) implements Text {}

    private static final Duration OUTAGE = Boolean.getBoolean("warren.long") ? ofMinutes(5) : ofSeconds(8);
    private static final Effect<Sale> CHARGE = Effect.named("charge");
    private static final Effect<Sale> REFUND = Effect.named("refund");
    private static final SagaDefinition<Sale> SALE = SagaDefinition.of("sale", Sale.class, Sale::name)
            .step(
                    "pay",
                    s -> s.call(CHARGE, it -> it)
                            .timeout(ofSeconds(30))
                            .retries(Retries.NONE)
                            .compensate(REFUND, it -> it));

    @AutoClose
    private final Workshop shop = new Workshop();

    private final AtomicBoolean isDown = new AtomicBoolean();
    private final List<String> called = new CopyOnWriteArrayList<>();
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();
    private final Set<String> refunded = ConcurrentHashMap.newKeySet();

    LimitsIT() throws SQLException {}

    @Test
    void an_outage_under_load_creates_no_dead_letter_even_without_retries() throws Exception {
        Warren warren = shop.start(shop.service()
                .set("messaging.health.stall-threshold", ofSeconds(5))
                .handler(
                        "mail",
                        Job.class,
                        h -> h.circuitBreaker()
                                .concurrency(4)
                                .retries(Retries.NONE)
                                .nonTransactional((job, message) -> call(job.name())))
                .saga(SALE)
                .effect(CHARGE.handledBy((sale, key) -> call(sale.name())).circuitBreaker())
                .effect(REFUND, (sale, key) -> refunded.add(sale.name())));
        isDown.set(true);
        var sent = new AtomicInteger();
        Instant end = Instant.now().plus(OUTAGE);
        await().atMost(OUTAGE.plus(Await.LIMIT)).pollInterval(ofMillis(100)).until(() -> {
            shop.publish(new Job("job " + sent.incrementAndGet()));
            startSales(warren, "sale " + sent.get());
            return Instant.now().isAfter(end)
                    && sent.get() > 60
                    && isOpen(warren, "handler mail")
                    && isOpen(warren, "effect charge");
        });
        assertThat(called.size()).as("calls during the outage").isLessThan(sent.get());
        assertThat(shop.meters
                        .get("warren.dependency.available")
                        .tag("dependency", "handler mail")
                        .gauge()
                        .value())
                .isZero();

        isDown.set(false);

        await().atMost(OUTAGE.plus(Await.LIMIT)).until(() -> accepted.size() == 2 * sent.get());
        await().until(() -> shop.texts("select distinct status from warren_sagas"), List.of("COMPLETED")::equals);
        warren.awaitIdle(Await.LIMIT);
        assertThat(shop.texts("select reason from dead_letters")).isEmpty();
        assertThat(shop.meters
                        .get("warren.handler.failures")
                        .tag("handler", "mail")
                        .counter()
                        .count())
                .isZero();
        assertThat(refunded).isEmpty();
        assertThat(isOpen(warren, "handler mail") || isOpen(warren, "effect charge"))
                .isFalse();
    }

    @Test
    void bad_messages_end_as_dead_letters_although_there_are_enough_to_open_the_breaker() throws Exception {
        Warren warren = shop.start(shop.service()
                .handler(
                        Job.class,
                        h -> h.circuitBreaker()
                                .retries(Retries.NONE)
                                .transactional((job, transaction) -> call(job.name()))));
        shop.publish(new Job("bad a"), new Job("bad b"), new Job("bad c"));
        shop.awaitDeadLetters(3);
        assertThat(called).as("a quiet service does not call them again").hasSize(3);
        shop.publish(new Job("good"));
        await().until(() -> accepted.contains("good"));

        shop.publish(IntStream.range(0, 10).mapToObj(i -> new Job("bad " + i)).toArray());
        await().until(() -> isOpen(warren, "handler workshop.job.v1"));
        shop.publish(new Job("also good"));

        shop.awaitDeadLetters(13);
        assertThat(accepted).contains("also good");
    }

    @Test
    void a_good_message_behind_more_bad_ones_than_the_prefetch_is_among_the_first_probes() throws Exception {
        Warren warren = shop.start(shop.service()
                .set("messaging.prefetch", 20)
                .handler(
                        "fax",
                        Job.class,
                        h -> h.circuitBreaker().concurrency(3).nonTransactional((job, message) -> call(job.name()))));
        shop.publish(IntStream.range(0, 45).mapToObj(i -> new Job("bad " + i)).toArray());
        await().until(() -> isOpen(warren, "handler fax"));

        shop.publish(new Job("good"));

        await().until(() -> accepted.contains("good"));
        assertThat(called.indexOf("good")).isLessThan(25);
    }

    @Test
    void a_new_bad_message_before_each_probe_does_not_keep_good_ones_waiting() throws Exception {
        Warren warren = shop.start(shop.service()
                .handler(
                        "fax",
                        Job.class,
                        h -> h.circuitBreaker().nonTransactional((job, message) -> {
                            if (called.size() >= 10 && job.name().startsWith("bad")) {
                                shop.publish(new Job("bad " + called.size()));
                            }
                            call(job.name());
                        })));
        shop.publish(IntStream.range(0, 12)
                .mapToObj(i -> new Job((i < 11 ? "bad " : "good ") + i))
                .toArray());
        await().until(() -> isOpen(warren, "handler fax"));

        shop.publish(new Job("bad again"));

        await().until(() -> accepted.contains("good 11"));
        assertThat(called.indexOf("good 11")).isLessThan(14);
    }

    @Test
    void the_events_of_a_sealed_type_share_the_rate_limit_of_their_unnamed_handler() throws Exception {
        shop.start(shop.service()
                .publishes(Greeting.class, Reminder.class)
                .handler(
                        Text.class,
                        h -> h.rateLimit(3, ofMinutes(1)).nonTransactional((text, message) -> call(text.toString()))));

        shop.publish(new Greeting(1), new Reminder(1), new Greeting(2), new Reminder(2));

        await().during(ofSeconds(2)).until(called::size, calls -> calls == 3);
    }

    @Test
    void a_good_call_behind_many_bad_ones_closes_the_breaker_of_an_effect() throws Exception {
        Warren warren = shop.start(shop.service()
                .saga(SALE)
                .effect(CHARGE.handledBy((sale, key) -> call(sale.name())).circuitBreaker())
                .effect(REFUND, (sale, key) -> refunded.add(sale.name())));
        startSales(warren, IntStream.range(0, 110).mapToObj(i -> "bad " + i).toArray(String[]::new));
        await().until(() -> isOpen(warren, "effect charge"));

        startSales(warren, "good");

        await().until(() -> accepted.contains("good"));
    }

    @Test
    void the_count_of_a_queue_includes_the_messages_that_wait_for_a_rate_limit() throws Exception {
        Warren warren = shop.start(shop.service()
                .handler(
                        "sms",
                        Job.class,
                        h -> h.rateLimit(1, ofMinutes(1)).nonTransactional((job, message) -> call(job.name()))));

        shop.publish(Workshop.jobs(8));

        await().untilAsserted(() -> assertThat(
                        warren.unwrap(Operations.class).statistics().queues())
                .contains(new Statistics.Queue("workshop.handler.sms.events", 0L, 8L - called.size())));
    }

    @Test
    void a_retry_that_was_started_early_is_not_sent_again_by_its_timer() throws Exception {
        Warren warren = shop.start(shop.service()
                .handler(
                        "fax",
                        Job.class,
                        h -> h.retries(Retries.times(1, ofSeconds(12)).then(1, ofHours(1)))
                                .nonTransactional((job, message) -> call(job.name()))));
        ScheduledEvents outbox = warren.unwrap(Operations.class).scheduledEvents();
        shop.publish(new Job("bad early"));
        UUID retry = await().until(
                        () -> outbox.list(ScheduledEvents.Kind.RETRY, ScheduledEvents.Position.START, 1),
                        it -> !it.isEmpty())
                .getFirst()
                .id();

        shop.publish(new Job("bad later"));
        warren.transact(it -> outbox.retryNow(it, retry));

        // The second timer fires after the first.
        await().until(() -> Collections.frequency(called, "bad later") == 2);
        assertThat(Collections.frequency(called, "bad early")).isEqualTo(2);
    }

    @Test
    void a_saga_that_is_cancelled_behind_an_open_breaker_compensates_only_a_call_that_was_made() throws Exception {
        Warren warren = shop.start(shop.service()
                .saga(SALE)
                .effect(CHARGE.handledBy((sale, key) -> call(sale.name())).circuitBreaker())
                .effect(REFUND, (sale, key) -> refunded.add(sale.name())));
        isDown.set(true);
        startSales(warren, IntStream.range(0, 10).mapToObj(i -> "early " + i).toArray(String[]::new));
        await().until(() -> isOpen(warren, "effect charge"));
        startSales(warren, IntStream.range(0, 10).mapToObj(i -> "late " + i).toArray(String[]::new));

        for (String key : shop.texts("select key from warren_sagas")) {
            warren.sagas().cancel("sale", key, "too slow", "operator");
        }

        await().until(() -> shop.texts("select distinct status from warren_sagas"), List.of("COMPENSATED")::equals);
        assertThat(refunded).isEqualTo(Set.copyOf(called)).hasSizeLessThan(20);
    }

    @Test
    void a_rate_limit_spreads_the_calls_and_loses_none() throws Exception {
        var times = new ConcurrentHashMap<String, Long>();
        Warren warren = shop.start(shop.service()
                .handler(
                        "mail",
                        Job.class,
                        h -> h.rateLimit(5, ofMillis(500))
                                .concurrency(8)
                                .retries(Retries.NONE)
                                .transactional((job, transaction) -> times.put(job.name(), System.nanoTime())))
                .saga(SALE)
                .effect(CHARGE.handledBy((sale, key) -> times.put(sale.name(), System.nanoTime()))
                        .rateLimit(5, ofMillis(500)))
                .effect(REFUND, (sale, key) -> refunded.add(sale.name())));
        long began = System.nanoTime();

        shop.publish(Workshop.jobs(40));
        startSales(warren, IntStream.range(0, 40).mapToObj(i -> "sale " + i).toArray(String[]::new));

        await().until(() -> times.size() == 80);
        for (String kind : List.of("job", "sale")) {
            // Forty calls need eight periods, of which the first and the last may be partial.
            assertThat(times.entrySet().stream()
                                    .filter(it -> it.getKey().startsWith(kind))
                                    .mapToLong(Map.Entry::getValue)
                                    .max()
                                    .orElseThrow()
                            - began)
                    .isGreaterThan(ofSeconds(3).toNanos());
        }
        assertThat(refunded).isEmpty();
    }

    @Test
    void limits_that_cannot_be_kept_are_refused() {
        assertThatThrownBy(() -> shop.service().handler(Job.class, h -> h.rateLimit(1000, ofHours(1))))
                .hasMessageContaining("The period of a rate limit");
        assertThatThrownBy(() -> shop.service()
                        .handler(
                                Job.class,
                                h -> h.circuitBreaker().batch(10, ofSeconds(1)).transactional((job, transaction) -> {}))
                        .start())
                .hasMessageContaining("cannot use batches with a rate limit or a circuit breaker");
    }

    private void call(String name) throws IOException {
        called.add(name);
        if (isDown.get() || name.startsWith("bad")) {
            throw new IOException("HTTP 500");
        }
        accepted.add(name);
    }

    private static void startSales(Warren warren, String... names) throws SQLException {
        warren.transact(transaction -> {
            for (String name : names) {
                warren.startSaga(transaction, SALE, new Sale(name));
            }
            return names;
        });
    }

    private static boolean isOpen(Warren warren, String breaker) {
        return warren.health().get("circuitBreakers") instanceof Map<?, ?> all
                && String.valueOf(all.get(breaker)).startsWith("open");
    }
}
