package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.zaxxer.hikari.HikariDataSource;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.saga.SagaDefinition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

@Tag("slow")
class SupervisionIT {
    /** They belong to the pool or the process, and start with their first user. */
    private static final String SHARED_THREADS =
            "HikariPool.*|PostgreSQL.*|ForkJoinPool.*|HttpClient.*|CompletableFuture.*|(socket|database)-watchdog";

    private static volatile Object[] ballast;

    @AutoClose
    private final Workshop workshop = new Workshop();

    SupervisionIT() throws SQLException {}

    /** Runs the action whenever the named thread uses the pool. */
    private DataSource poolThatOn(String thread, Runnable action) {
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (proxy, method, arguments) -> {
                    if (Thread.currentThread().getName().equals(thread)
                            && method.getName().equals("getConnection")) {
                        action.run();
                    }
                    try {
                        return method.invoke(workshop.database, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    void the_sweep_continues_after_an_error_that_it_does_not_expect() throws Exception {
        var hasFailed = new AtomicBoolean();
        Warren warren = workshop.start(workshop.service()
                .database(poolThatOn("outbox-sweep", () -> {
                    if (!hasFailed.getAndSet(true)) {
                        throw new InternalError("the pool failed");
                    }
                }))
                .on(Note.class, (note, it) -> Workshop.store(it, note.name())));
        await().untilTrue(hasFailed);

        warren.transact(it -> warren.publishAt(Instant.now(), it, new Note("sent by the sweep")));

        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("sent by the sweep"));
        assertThat(warren.isAlive()).isTrue();
    }

    @Test
    void sagas_continue_after_application_code_has_interrupted_their_thread() throws Exception {
        var saga = SagaDefinition.of("job", Job.class, Job::name)
                .step("wait", step -> step.completesOn(Job.class).timeout(Duration.ofSeconds(1)));
        var batches = new CompletableFuture<Thread>();
        Warren warren = workshop.start(workshop.service()
                .database(poolThatOn("batches", () -> batches.complete(Thread.currentThread())))
                .saga(saga));
        await().until(batches::isDone);

        batches.join().interrupt();
        warren.transact(it -> warren.startSaga(it, saga, new Job("a")));

        await().untilAsserted(() ->
                assertThat(workshop.texts("select status from warren_sagas")).containsExactly("COMPENSATED"));
    }

    @Test
    void a_handler_thread_continues_after_a_failure_that_cannot_be_logged() throws Exception {
        var hasFailed = new AtomicBoolean();
        var brokenLog = new TurboFilter() {
            @Override
            public FilterReply decide(
                    Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable cause) {
                if (hasFailed.get() && Thread.currentThread().getName().equals("handler-fragile-0")) {
                    throw new InternalError("the log failed");
                }
                return FilterReply.NEUTRAL;
            }
        };
        var filters = ((LoggerContext) LoggerFactory.getILoggerFactory()).getTurboFilterList();
        workshop.start(workshop.service()
                .handler(
                        "fragile",
                        Note.class,
                        handler -> handler.concurrency(1).transactional((note, it) -> {
                            if (!hasFailed.getAndSet(true)) {
                                throw new InternalError("the handler failed");
                            }
                            Workshop.store(it, note.name());
                        })));
        filters.add(brokenLog);
        try {
            workshop.publish(new Note("a"), new Note("b"));

            await().untilAsserted(() -> assertThat(workshop.done()).containsExactlyInAnyOrder("a", "b"));
        } finally {
            filters.remove(brokenLog);
        }
    }

    @Test
    void a_closed_service_leaves_no_thread_of_its_broker_connections() throws Exception {
        Warren warren = workshop.start(Warren.service("kiosk")
                .database(workshop.database)
                .broker(workshop.vhost.amqpUri().toString())
                .publishes(Note.class)
                .on(Note.class, (note, it) -> Workshop.store(it, note.name())));
        publish(warren, new Note("a"));
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("a"));
        assertThat(threads()).contains("kiosk-consumes-0");

        warren.close();

        await().untilAsserted(() -> assertThat(threads()).noneMatch(it -> it.contains("kiosk")));
    }

    @Test
    void a_closed_service_is_not_ready_and_leaves_no_thread_and_no_meter() throws Exception {
        var meters = new SimpleMeterRegistry();
        var saga = SagaDefinition.of("job", Job.class, Job::name)
                .step("wait", step -> step.completesOn(Job.class).timeout(Duration.ofHours(1)));
        var service = workshop.service()
                .meterRegistry(meters)
                .saga(saga)
                .on(Note.class, (note, it) -> Workshop.store(it, note.name()));
        // A thread belongs to the group of its creator, which tells this service's threads from those of other tests.
        var group = new ThreadGroup("service");
        var start = new FutureTask<>(() -> workshop.start(service));
        Thread.ofPlatform().group(group).start(start);
        Warren warren = start.get();
        publish(warren, new Note("a"));
        await().untilAsserted(() -> assertThat(workshop.done()).containsExactly("a"));
        assertThat(threads(group)).contains("relay", "batches", "dead-letters");
        assertThat(meters.getMeters()).isNotEmpty();

        warren.close();

        assertThat(warren.isReady()).isFalse();
        assertThat(meters.getMeters()).isEmpty();
        await().untilAsserted(() -> assertThat(threads(group)).allMatch(it -> it.matches(SHARED_THREADS)));
    }

    @Test
    void a_start_that_fails_while_its_parts_are_created_leaves_no_thread() {
        var meters = new SimpleMeterRegistry();
        // This meter is registered after the handlers have been created.
        meters.config().onMeterAdded(meter -> {
            if (meter.getId().getName().equals("warren.recovery.gap")) {
                throw new IllegalArgumentException("the registry refused a meter");
            }
        });
        var service = workshop.service().meterRegistry(meters).on(Note.class, (note, it) -> {});
        var group = new ThreadGroup("service");
        var start = new FutureTask<Warren>(service::start);

        Thread.ofPlatform().group(group).start(start);

        assertThatThrownBy(start::get).hasMessageContaining("the registry refused a meter");
        await().untilAsserted(() -> assertThat(threads(group)).allMatch(it -> it.matches(SHARED_THREADS)));
    }

    private static List<String> threads(ThreadGroup group) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(it -> group.equals(it.getThreadGroup()))
                .map(Thread::getName)
                .toList();
    }

    @Test
    void a_start_that_fails_halfway_is_reported_at_once() {
        var service = workshop.service().startupTimeout(Await.LIMIT).database(poolThatOn("startup", () -> {
            if (StackWalker.getInstance()
                    .walk(frames -> frames.anyMatch(it -> it.getClassName().endsWith("DatabaseClock")))) {
                throw new InternalError("the pool failed");
            }
        }));

        assertThatThrownBy(service::start).hasMessageContainingAll("the start failed", "the pool failed");
    }

    @Test
    void a_service_works_as_before_after_a_handler_has_filled_the_heap(@TempDir Path folder) throws Exception {
        var pool = workshop.database;
        var command = ChildJvm.command(SupervisionIT.class, "-Xmx48m");
        command.addAll(List.of(
                pool.getJdbcUrl(),
                pool.getUsername(),
                pool.getPassword(),
                workshop.vhost.amqpUri().toString()));
        Path log = folder.resolve("log");
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().until(() -> !process.isAlive());
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
        assertThat(workshop.done()).containsExactlyInAnyOrder("before", "plain", "delayed");
    }

    /** Exits explicitly, because the client's threads would keep the process alive. */
    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        var database = new HikariDataSource();
        database.setJdbcUrl(arguments[0]);
        database.setUsername(arguments[1]);
        database.setPassword(arguments[2]);
        var isPublished = new CountDownLatch(1);
        var wasFull = new CountDownLatch(1);
        Warren warren = Warren.service("workshop")
                .database(database)
                .broker(arguments[3])
                .publishes(Job.class, Note.class)
                .on(Note.class, (note, it) -> Workshop.store(it, note.name()))
                .on(Job.class, (job, it) -> {
                    if (job.name().equals("bad")) {
                        throw new NonRetryableException("bad job");
                    }
                    if (wasFull.getCount() > 0) {
                        Workshop.pass(isPublished);
                        keepHeapFull(Duration.ofSeconds(6).toNanos());
                        wasFull.countDown();
                    }
                })
                .start();
        warren.awaitBroker(Await.LIMIT);
        publish(warren, new Note("before"));
        warren.awaitIdle(Await.LIMIT);
        Set<String> before = threads();
        before.retainAll(Set.of(
                "relay",
                "outbox-sweep",
                "publisher",
                "dead-letters",
                "clock",
                "progress",
                "handler-timer",
                "queue-depths",
                "heartbeat",
                "pauses",
                "handlers-0"));

        publish(warren, new Job("fills the heap"));
        isPublished.countDown();
        wasFull.await();
        publish(warren, new Note("plain"));
        publish(warren, new Job("bad"));
        warren.transact(it -> warren.publishAt(Instant.now().plusSeconds(1), it, new Note("delayed")));

        await().atMost(Duration.ofSeconds(90)).untilAsserted(() -> {
            assertThat(Sql.select(database, "select name from done", row -> true))
                    .hasSize(3);
            assertThat(Sql.select(database, "select from outbox", row -> true)).isEmpty();
            assertThat(warren.deadLetters().parked()).isOne();
            assertThat(threads()).containsAll(before);
            assertThat(warren.isAlive()).isTrue();
        });
        System.exit(0);
    }

    private static void publish(Warren warren, Object event) throws SQLException {
        warren.transact(it -> {
            warren.publish(it, event);
            return event;
        });
    }

    private static Set<String> threads() {
        return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).collect(Collectors.toSet());
    }

    /** Takes whatever the other threads release, for long enough that each of their timers fires. */
    private static void keepHeapFull(long nanos) {
        // Lets the publishing thread reach its wait, and links the class while there is memory.
        LockSupport.parkNanos(200_000_000);
        long began = System.nanoTime();
        int size = 1 << 16;
        while (System.nanoTime() - began < nanos) {
            try {
                ballast = new Object[] {ballast, new byte[size]};
            } catch (OutOfMemoryError full) {
                LockSupport.parkNanos(size == 0 ? 500_000_000 : 0);
                size /= 256;
            }
        }
        ballast = null;
    }
}
