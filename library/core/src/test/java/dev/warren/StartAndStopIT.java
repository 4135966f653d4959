package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.internal.publish.OutboxDrain;
import dev.warren.internal.publish.OutboxSweep;
import dev.warren.local.Await;
import dev.warren.messaging.requests.Request;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What a job, a worker and a command-line tool meet at their start and their end. */
@Tag("slow")
class StartAndStopIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    @AutoClose("abort")
    private final Connection observer;

    private final Channel channel;
    private final String copies;

    /** Connects only after {@link #mayConnect}, and fails while {@link #isDown}. */
    private final ConnectionFactory unreliable = new ConnectionFactory();

    private final CompletableFuture<Void> mayConnect = new CompletableFuture<>();
    private final AtomicBoolean isDown = new AtomicBoolean();

    StartAndStopIT() throws Exception {
        unreliable.setUri(workshop.vhost.amqpUri());
        observer = unreliable.clone().newConnection();
        channel = observer.createChannel();
        channel.exchangeDeclare("workshop.events", "topic", true);
        copies = channel.queueDeclare().getQueue();
        channel.queueBind(copies, "workshop.events", "#");
        unreliable.setSocketConfigurator(socket -> {
            if (isDown.get()) {
                throw new IOException("the broker is down");
            }
            if (Thread.currentThread().getName().startsWith("link-")) {
                mayConnect.join();
            }
        });
    }

    private static void publish(Warren warren, Object... events) throws SQLException {
        warren.transact(transaction -> {
            for (Object event : events) {
                warren.publish(transaction, event);
            }
            return events;
        });
    }

    private List<String> outbox() throws SQLException {
        return workshop.texts("select id from outbox");
    }

    @Test
    void close_waits_for_the_first_connection_and_sends_events_that_are_not_in_memory() throws Exception {
        Warren job = workshop.service()
                .broker(unreliable)
                .set("messaging.outbox.memory", 10)
                .start();
        publish(job, Workshop.jobs(60));
        job.transact(it -> job.publishAt(Instant.now().plus(Duration.ofDays(1)), it, new Note("tomorrow")));

        Thread closing = Thread.startVirtualThread(job::stop);
        await().until(() -> !closing.isAlive() || isDraining());
        mayConnect.complete(null);
        closing.join();

        assertThat(channel.messageCount(copies)).isEqualTo(60);
        assertThat(outbox()).hasSize(1);
    }

    private boolean isDraining() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(it -> it.getClassName().equals(OutboxDrain.class.getName()));
    }

    @Test
    void close_logs_how_many_events_it_leaves_and_an_interrupt_does_not_end_stop() throws Exception {
        isDown.set(true);
        Warren job = workshop.service().broker(unreliable).start();
        publish(job, Workshop.jobs(37));
        var logged = new ListAppender<ILoggingEvent>();
        var logger = (Logger) LoggerFactory.getLogger(OutboxSweep.class);
        logged.start();
        logger.addAppender(logged);
        try {
            Thread.currentThread().interrupt();
            job.stop();
            assertThat(Thread.interrupted()).isTrue();
        } finally {
            logger.detachAppender(logged);
        }

        assertThat(logged.list)
                .anyMatch(it -> it.getFormattedMessage().startsWith("37 committed events are still in the outbox"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_consumer_without_a_connection_has_a_thread_of_its_connection_factory_until_it_is_closed(boolean isDaemon)
            throws Exception {
        var threads = new CopyOnWriteArrayList<Thread>();
        unreliable.setThreadFactory(task -> {
            Thread thread = Thread.ofPlatform().daemon(isDaemon).unstarted(task);
            threads.add(thread);
            return thread;
        });
        isDown.set(true);

        try (var worker = workshop.service()
                .broker(unreliable)
                .on(Job.class, (job, transaction) -> {})
                .start()) {
            assertThat(threads).anyMatch(it -> it.isAlive() && it.isDaemon() == isDaemon);
        }

        await().until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    @Test
    void a_backlog_waits_for_the_end_of_the_start_and_its_handler_publishes_without_a_field() throws Exception {
        var called = new CountDownLatch(1);
        var wasCalledEarly = new AtomicBoolean();
        workshop.start(mailer(called)).close();
        try (var dock = workshop.service().start()) {
            publish(dock, new Job("chair"));
        }

        // The start calls this function as its last step. A consumer that ran already would get the backlog meanwhile.
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        Warren warren = workshop.start(mailer(called).recurring(now -> tomorrow, at -> {
            wasCalledEarly.set(isReached(called, Duration.ofSeconds(2)));
            return new Note("daily");
        }));
        warren.awaitIdle(Await.LIMIT);

        assertThat(wasCalledEarly).isFalse();
        assertThat(workshop.done()).containsExactly("mailed chair");
    }

    private WarrenBuilder mailer(CountDownLatch called) {
        return workshop.service()
                .handler(
                        "mail",
                        Job.class,
                        it -> it.nonTransactionalWithWarren((job, message, warren) -> {
                            called.countDown();
                            publish(warren, new Note("mailed " + job.name()));
                        }))
                .on(Note.class, (note, transaction) -> Workshop.store(transaction, note.name()));
    }

    private static boolean isReached(CountDownLatch latch, Duration within) {
        try {
            return latch.await(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void after_an_outage_an_instance_does_not_send_what_another_has_taken_over() throws Exception {
        var claimAge = Duration.ofSeconds(2);
        isDown.set(true);
        mayConnect.complete(null);
        try (var cutOff = workshop.service()
                .broker(unreliable)
                .set("messaging.outbox.claim-age", claimAge)
                .start()) {
            publish(cutOff, Workshop.jobs(5));
            workshop.start(workshop.service().set("messaging.outbox.claim-age", claimAge));
            await().until(this::outbox, List::isEmpty);

            isDown.set(false);
            await().until(() -> Boolean.TRUE.equals(cutOff.health().get("publishing")));
            publish(cutOff, new Job("after the outage"));
        }

        assertThat(channel.messageCount(copies)).isEqualTo(6);
    }

    @Test
    void a_recurring_event_that_fails_is_named_in_health_and_stops_no_other() throws Exception {
        var isBroken = new AtomicBoolean();
        var notes = new CopyOnWriteArrayList<String>();
        Warren warren = workshop.start(workshop.service()
                .recurring("report", now -> now.plusMillis(200), at -> isBroken.get() ? "no event" : new Note("report"))
                .recurring("sweep", now -> now.plusMillis(200), at -> new Note("sweep"))
                .on(Note.class, (note, transaction) -> notes.add(note.name())));

        isBroken.set(true);
        await().until(() -> String.valueOf(warren.health().get("recurring")).contains("recurring event report"));
        notes.clear();
        await().until(() -> notes.stream().filter("sweep"::equals).count() >= 3);

        isBroken.set(false);
        await().until(() -> !warren.health().containsKey("recurring"));
    }

    @Test
    void a_service_with_a_handler_queue_can_send_a_request_as_soon_as_it_has_started() throws Exception {
        var find = new Request<>("workshop.find.v1", Job.class, Note.class);
        workshop.start(mailer(new CountDownLatch(1)).answers(find, job -> new Note(job.name())));

        try (Warren second = mailer(new CountDownLatch(1)).start()) {
            assertThat(second.ask(find, new Job("chair"), Await.LIMIT).join()).isEqualTo(new Note("chair"));
        }
    }

    @Test
    void a_reply_of_null_names_its_cause() throws Exception {
        var find = new Request<>("workshop.find.v1", Job.class, Note.class);
        Warren warren = workshop.start(workshop.service().answers(find, job -> null));

        await().untilAsserted(() -> assertThatThrownBy(
                        () -> warren.ask(find, new Job("chair"), Await.LIMIT).join())
                .hasMessageContainingAll("its handler returned null", "NOT_FOUND"));
    }

    @Test
    void a_handler_can_stop_the_service_only_from_another_thread_and_is_not_called_again() throws Exception {
        var calls = new CopyOnWriteArrayList<String>();
        var stopped = new CompletableFuture<Thread>();
        Warren worker = workshop.start(workshop.service()
                .handler(
                        "last",
                        Job.class,
                        it -> it.nonTransactionalWithWarren((job, message, warren) -> {
                            calls.add(job.name());
                            assertThatThrownBy(warren::stop).hasMessageContaining("new Thread(warren::stop)");
                            var stopping = new Thread(warren::stop);
                            stopping.start();
                            await().until(() -> Thread.getAllStackTraces().keySet().stream()
                                    .anyMatch(thread -> thread.getName().equals("warren-stop") && !thread.isDaemon()));
                            stopped.complete(stopping);
                        })));
        publish(worker, new Job("chair"));
        await().until(stopped::isDone);
        stopped.join().join();

        workshop.start(workshop.service()
                        .handler("last", Job.class, it -> it.nonTransactional((job, message) -> calls.add("again"))))
                .awaitIdle(Await.LIMIT);

        assertThat(calls).containsExactly("chair");
    }

    @Test
    void stop_waits_for_a_running_handler_although_its_thread_is_interrupted() throws Exception {
        var called = new CountDownLatch(1);
        var returned = new CountDownLatch(1);
        var outlivedStop = new CompletableFuture<Boolean>();
        Warren worker = workshop.start(workshop.service().on(Job.class, (job, transaction) -> {
            called.countDown();
            outlivedStop.complete(isReached(returned, Duration.ofSeconds(3)));
        }));
        publish(worker, new Job("chair"));
        await().until(() -> called.getCount() == 0);

        Thread.currentThread().interrupt();
        worker.stop();
        returned.countDown();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(outlivedStop).isCompletedWithValue(false);
    }

    @Test
    void a_close_that_was_interrupted_waits_for_the_running_handler_when_it_is_called_again() throws Exception {
        var called = new CountDownLatch(1);
        var returned = new CountDownLatch(1);
        var outlivedClose = new CompletableFuture<Boolean>();
        Warren worker = workshop.start(workshop.service().on(Job.class, (job, transaction) -> {
            called.countDown();
            outlivedClose.complete(isReached(returned, Duration.ofSeconds(3)));
        }));
        publish(worker, new Job("chair"));
        await().until(() -> called.getCount() == 0);
        var first = new FutureTask<>(() -> catchThrowable(worker::close));
        Thread closing = Thread.ofPlatform().start(first);
        await().until(() -> Stream.of(closing.getStackTrace())
                .anyMatch(it -> it.getMethodName().equals("awaitWorkers")));
        closing.interrupt();
        assertThat(first.get()).isInstanceOf(InterruptedException.class);

        worker.close();
        returned.countDown();

        assertThat(outlivedClose).isCompletedWithValue(false);
    }
}
