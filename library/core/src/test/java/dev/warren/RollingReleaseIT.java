package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.ReleasedLedger.Booked;
import dev.warren.local.TestDatabase;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls out this library beside its latest release, and rolls it back, while events are published. */
@Order(3)
@Tag("slow")
class RollingReleaseIT {

    /** Only the new release knows it. */
    @Event(value = "ledger.corrected.v1", ordered = true)
    record Corrected(String account, int number) {}

    private static final int ACCOUNTS = 4;
    private static final int BATCH = 12;

    private final TestDatabase tables = TestDatabase.fresh();

    @AutoClose
    private final Workshop workshop = new Workshop((HikariDataSource) tables.pool());

    private final String broker = workshop.vhost.amqpUri().toString();
    private final List<Process> processes = new ArrayList<>();
    private final AtomicInteger requested = new AtomicInteger();
    private final AtomicInteger published = new AtomicInteger();
    private final AtomicInteger booked = new AtomicInteger();
    private volatile boolean usesNewType;

    @TempDir
    private Path folder;

    RollingReleaseIT() throws SQLException {}

    @AfterEach
    void killProcesses() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void nothing_is_lost_or_reordered_and_no_gap_is_reported() throws Exception {
        workshop.execute(
                "create table lines (account text, number int, release text, position serial); create table filed (id text, key text)");
        Warren bank = workshop.start(
                workshop.service().set("messaging.schema", "bank").publishes(Booked.class, Corrected.class));
        startReleased("old", 0);
        try (var timer = Executors.newSingleThreadScheduledExecutor()) {
            Future<?> load = timer.scheduleWithFixedDelay(() -> publish(bank), 0, 100, TimeUnit.MILLISECONDS);
            awaitWorkOf("old", BATCH);
            send(BATCH);
            Warren current = workshop.start(ReleasedLedger.ledger(workshop.database, broker, "new")
                    .meterRegistry(new SimpleMeterRegistry())
                    .on(
                            Corrected.class,
                            (it, transaction) -> ReleasedLedger.book(transaction, it.account(), it.number(), "new")));
            usesNewType = true;
            awaitWorkOf("new", 3 * BATCH);
            send(BATCH);
            processes.getLast().getOutputStream().close();
            await().until(() -> !processes.getLast().isAlive());
            awaitWorkOf("new", BATCH);
            startReleased("rolled back", 2 * BATCH);
            awaitWorkOf("rolled back", 4 * BATCH);
            usesNewType = false;
            await().until(() -> count("lines") == requested.get());
            send(BATCH);
            current.close();
            // The released library takes over the sagas once the newer definition's heartbeat is old.
            workshop.execute("update warren_saga_definitions set seen_at = seen_at - interval '1 hour'");
            awaitWorkOf("rolled back", BATCH);
            assertThat(load).isNotDone();
        }

        await().until(() ->
                count("lines") >= published.get() && count("warren_sagas where status = 'COMPLETED'") == booked.get());
        assertThat(workshop.texts("""
                select account || ' ' || number
                from (select *, row_number() over (partition by account order by position) from lines) as it
                where number <> row_number - 1""")).isEmpty();
        assertThat(workshop.texts("select distinct key from filed")).hasSize(booked.get());
        assertThat(workshop.texts("select reason from dead_letters")).isEmpty();
        assertThat(count("warren_markers where gap_id is not null")).isZero();
    }

    private void publish(Warren bank) {
        String account = "account " + published.get() % ACCOUNTS;
        int number = published.get() / ACCOUNTS;
        boolean isNew = usesNewType && number % 3 == 0;
        try {
            if (published.get() < requested.get()) {
                bank.transact(it -> {
                    bank.publish(it, isNew ? new Corrected(account, number) : new Booked(account, number));
                    return true;
                });
                booked.addAndGet(isNew ? 0 : 1);
                published.incrementAndGet();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns at once, so that the next step happens while the timer publishes the events. */
    private void send(int events) {
        requested.addAndGet(events);
    }

    private void startReleased(String name, int eventsMeanwhile) throws Exception {
        Path ready = folder.resolve(name);
        processes.add(ReleasedLibrary.LATEST
                .program(
                        ReleasedLedger.class,
                        tables.jdbcUrl(),
                        tables.owner(),
                        tables.password(),
                        broker,
                        name,
                        ready.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
        await().until(() -> Files.exists(Path.of(ready + ".starting")));
        send(eventsMeanwhile);
        await().until(() -> Files.exists(ready));
    }

    private void awaitWorkOf(String release, int events) throws SQLException {
        String lines = "lines where release = '%s'".formatted(release);
        int before = count(lines);
        send(events);
        await().until(() -> {
            // The broker decides which of two instances gets an event, so the share of one can fall short.
            if (count("lines") == requested.get() && count(lines) < before + BATCH) {
                send(BATCH);
            }
            return published.get() == requested.get() && count(lines) >= before + BATCH;
        });
    }

    private int count(String rows) throws SQLException {
        return workshop.texts("select 1 from " + rows).size();
    }
}
