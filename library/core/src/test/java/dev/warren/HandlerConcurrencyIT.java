package dev.warren;

import static dev.warren.Workshop.jobs;
import static dev.warren.Workshop.pass;
import static dev.warren.Workshop.store;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.Workshop.Step;
import dev.warren.messaging.MessageMetadata;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.Retries;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.deadletters.Filter;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class HandlerConcurrencyIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final CountDownLatch gate = new CountDownLatch(1);
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger mostRunning = new AtomicInteger();
    private final List<String> calls = new CopyOnWriteArrayList<>();

    HandlerConcurrencyIT() throws SQLException {}

    private void blockAndStore(Warren.Transaction transaction, String name) throws SQLException {
        mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
        pass(gate);
        store(transaction, name);
        running.decrementAndGet();
    }

    @Test
    void handlers_without_concurrency_run_one_at_a_time_whether_named_or_not() throws Exception {
        gate.countDown();
        workshop.start(workshop.service()
                .on(Job.class, (job, transaction) -> blockAndStore(transaction, job.name()))
                .handler(
                        "audit",
                        Job.class,
                        it -> it.transactional(
                                (job, transaction) -> blockAndStore(transaction, "audit " + job.name()))));

        workshop.publish(jobs(100));

        await().until(() -> workshop.done().size() == 200);
        assertThat(mostRunning).hasValue(1);
    }

    @Test
    void a_blocked_handler_with_a_backlog_leaves_connections_to_other_handlers_and_the_application() throws Exception {
        workshop.database.setMaximumPoolSize(7);
        workshop.start(workshop.service()
                .set("messaging.prefetch", 20)
                .handler(
                        Job.class,
                        it -> it.concurrency(10)
                                .transactional((job, transaction) -> blockAndStore(transaction, job.name())))
                .on(Note.class, (note, transaction) -> store(transaction, note.name())));

        workshop.publish(jobs(100));
        await().until(() -> running.get() == 4);
        workshop.publish(new Note("overtakes"));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("overtakes"));
        gate.countDown();
        await().until(() -> workshop.done().size() == 101);
        assertThat(mostRunning)
                .as("7 connections, less 2 for the application and 1 for the default thread")
                .hasValue(4);
    }

    @Test
    void non_transactional_handlers_hold_no_connection_and_get_the_same_id_at_each_attempt() throws Exception {
        workshop.database.setMaximumPoolSize(3);
        var ids = new ConcurrentHashMap<String, Set<UUID>>();
        Warren warren = workshop.start(workshop.service()
                .handler(
                        "mail",
                        Job.class,
                        it -> it.concurrency(12)
                                .retries(Retries.times(1, Duration.ofMillis(5)))
                                .nonTransactional((job, message) -> {
                                    ids.computeIfAbsent(job.name(), name -> ConcurrentHashMap.newKeySet())
                                            .add(message.id());
                                    calls.add(job.name());
                                    gate.await();
                                    if (job.name().equals("job 3")) {
                                        throw new IOException("no such mailbox");
                                    }
                                })));

        workshop.publish(jobs(12));
        await().until(() -> calls.size() == 12);
        gate.countDown();

        assertThat(workshop.awaitDeadLetters(1).getFirst().handler()).isEqualTo("workshop/mail");
        assertThat(warren.deadLetters().forecast(Filter.PARKED))
                .hasToString(
                        "0 of 1 would be handled; 1 skipped because their handler is non-transactional or in another instance, or they were never published");
        assertThat(calls).hasSize(13);
        assertThat(ids.values()).allMatch(it -> it.size() == 1);
    }

    @Test
    void ordered_events_stay_in_order_across_threads_instances_retries_and_handlers() throws Exception {
        var outside = new CopyOnWriteArrayList<Step>();
        Supplier<WarrenBuilder> service = () -> workshop.service()
                .retries(Step.class, Retries.times(1, Duration.ofMillis(20)))
                .handler(
                        Step.class,
                        it -> it.concurrency(3).transactional((step, transaction) -> {
                            store(transaction, step.subject() + step.number());
                            failAtFirst(step.number() % 7 == 1, transaction.message());
                        }))
                .handler(
                        "export",
                        Step.class,
                        it -> it.concurrency(4).nonTransactional((step, message) -> {
                            failAtFirst(step.number() % 5 == 2, message);
                            outside.add(step);
                        }));
        workshop.database.setMaximumPoolSize(16);
        workshop.start(service.get());
        workshop.start(service.get());
        var subjects = List.of("a", "b", "c", "d");
        var numbers = IntStream.range(0, 15).boxed().toList();

        workshop.publish(numbers.stream()
                .flatMap(n -> subjects.stream().map(it -> new Step(it, n)))
                .toArray());

        await().until(() -> workshop.done().size() == 60 && outside.size() == 60);
        for (String subject : subjects) {
            assertThat(workshop.done().stream()
                            .filter(it -> it.startsWith(subject))
                            .map(it -> Integer.valueOf(it.substring(1))))
                    .containsExactlyElementsOf(numbers);
            assertThat(outside.stream()
                            .filter(it -> it.subject().equals(subject))
                            .map(Step::number))
                    .containsExactlyElementsOf(numbers);
        }
    }

    private static void failAtFirst(boolean fails, MessageMetadata message) {
        if (fails && message.attempt() == 1) {
            throw new IllegalStateException("not yet");
        }
    }

    @Test
    void a_dead_letter_holds_back_its_subject_only_for_its_own_handler() throws Exception {
        Warren warren = workshop.start(workshop.service()
                .on(Step.class, (step, transaction) -> store(transaction, "default " + step.number()))
                .handler(
                        "strict",
                        Step.class,
                        it -> it.transactional((step, transaction) -> {
                            if (step.number() == 1) {
                                throw new NonRetryableException("refused");
                            }
                            store(transaction, "strict " + step.number());
                        })));

        workshop.publish(new Step("a", 1), new Step("a", 2));

        DeadLetter letter = workshop.awaitDeadLetters(1).getFirst();
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("default 1", "default 2"));
        await().untilAsserted(() -> assertThat(warren.heldEvents().awaited(10))
                .extracting(it -> it.event().toString())
                .containsExactly(letter.messageId()));
        warren.deadLetters().discard(letter.id(), "not needed", "operator");
        await().until(() -> workshop.done().contains("strict 2"));
    }

    @Test
    void a_batch_shares_a_transaction_and_a_failure_in_it_parks_only_its_own_message() throws Exception {
        workshop.start(batching(Duration.ofMinutes(1), "job 25"));

        publishWhileBusy(60);

        workshop.awaitDeadLetters(1);
        await().until(() -> workshop.done().size() == 59);
        assertThat(largestTransaction()).isEqualTo(10);
    }

    @Test
    void a_batch_is_committed_when_its_time_is_over() throws Exception {
        workshop.start(batching(Duration.ofMillis(1), "none"));

        publishWhileBusy(30);

        await().until(() -> workshop.done().size() == 30);
        assertThat(largestTransaction()).isEqualTo(1);
        assertThat(calls).doesNotHaveDuplicates();
    }

    private WarrenBuilder batching(Duration time, String failing) {
        return workshop.service()
                .on(Note.class, (note, transaction) -> pass(gate))
                .handler(
                        Job.class,
                        it -> it.batch(10, time).retries(Retries.NONE).transactional((job, transaction) -> {
                            calls.add(job.name());
                            Sql.select(transaction.connection(), "select pg_sleep(0.002)", row -> true);
                            store(transaction, job.name());
                            failAtFirst(job.name().equals(failing), transaction.message());
                        }));
    }

    private void publishWhileBusy(int count) throws SQLException {
        workshop.publish(new Note("busy"));
        workshop.publish(jobs(count));
        await().until(() -> workshop.texts("select id from outbox").isEmpty());
        gate.countDown();
    }

    private int largestTransaction() throws SQLException {
        return Integer.parseInt(workshop.texts("select count(*) from done group by xmin::text order by 1 desc")
                .getFirst());
    }
}
