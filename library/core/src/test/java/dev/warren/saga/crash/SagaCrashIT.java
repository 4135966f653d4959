package dev.warren.saga.crash;

import static dev.warren.internal.support.FailPoint.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.warren.ChildJvm;
import dev.warren.Warren;
import dev.warren.fixtures.TestSeed;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.internal.support.FailPoint;
import dev.warren.local.Await;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.local.TestVhost;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Two instances in their own JVMs run sagas, and each is replaced as soon as it has crashed. With
 * {@code -Dwarren.long=true} they run 10,000 sagas and crash at every boundary. {@code -Dwarren.sagas} sets the least
 * number of sagas, and {@code -Dwarren.seed} repeats the crashes and the participants' behaviour, but not the timing.
 */
@Order(1)
@Tag("slow")
@ResourceLock("heavy load")
class SagaCrashIT {

    private static final Logger log = LoggerFactory.getLogger(SagaCrashIT.class);

    private static final boolean LONG = Boolean.getBoolean("warren.long");
    private static final int SAGAS = Integer.getInteger("warren.sagas", LONG ? 10_000 : 10);
    private static final Duration TIMEOUT = Duration.ofMillis(LONG ? 5_000 : 1_500);
    private static final int MOST_PASSES = LONG ? 1_200 : 20;
    private static final int KILLED = 137;

    /** A call is unanswered only inside the application's effect, which is the same to Warren as after the effect. */
    private static final List<FailPoint> BOUNDARIES = LONG
            ? List.copyOf(EnumSet.complementOf(EnumSet.of(EFFECT_UNANSWERED)))
            : List.of(AFTER_CALLERS_COMMIT, AFTER_COMMIT, AFTER_DEADLINE_COMMIT, AFTER_EFFECT);

    private final long seed = TestSeed.of(SagaCrashIT.class);
    private final Random random = new Random(seed);
    private final List<Instance> running = new ArrayList<>();
    private final TestDatabase agencyDatabase = Migrated.database();
    private final TestDatabase participantsDatabase = Migrated.database();
    private int crashes;

    @AutoClose
    private final TestVhost vhost = TestBroker.freshVhost();

    @AutoClose
    private final HikariDataSource agency = (HikariDataSource) agencyDatabase.pool();

    @AutoClose
    private final HikariDataSource participants = (HikariDataSource) participantsDatabase.pool();

    private final Ledger ledger = new Ledger(agency, participants);

    private record Instance(Process process, Path log) {}

    @AfterEach
    void killInstances() throws InterruptedException {
        for (Instance instance : running) {
            instance.process().destroyForcibly().waitFor();
        }
        running.clear();
    }

    @Test
    void every_saga_ends_completed_or_fully_compensated_and_its_final_event_takes_effect_once() throws Exception {
        Sql.transact(agency, it -> Sql.update(it, Agency.TABLES));
        var provider = new Participants(participants);
        String broker = vhost.amqpUri().toString();
        try (Warren partners = provider.service().broker(broker).start()) {
            partners.awaitBroker(Await.LIMIT);
            crashRepeatedly();
            var last = new Agency(broker, agency, provider, TIMEOUT);
            try (Warren survivor = last.warren) {
                // In a short run, the crashes may have made every saga time out.
                await().until(() -> {
                    last.book(seed);
                    return count("(select distinct ending from endings) as kinds") == 2;
                });
                awaitEnd(survivor, partners);
            }
        }
        long completed = count("warren_sagas where status = 'COMPLETED'");
        long compensated = count("warren_sagas where status = 'COMPENSATED'");
        log.info("Seed {}: {} crashes, {} sagas completed, {} compensated", seed, crashes, completed, compensated);
        assertThat(count("dead_letters")).as("dead letters").isZero();
        assertThatTheLedgerFindsPlantedFaults();
    }

    private void crashRepeatedly() throws Exception {
        var plan = new ArrayList<FailPoint>();
        while (count("trips") < SAGAS || crashes + running.size() < BOUNDARIES.size()) {
            if (plan.isEmpty()) {
                plan.addAll(BOUNDARIES);
                Collections.shuffle(plan, random);
            }
            running.add(start(plan.removeLast()));
            if (running.size() == 2) {
                awaitCrash();
            }
        }
        // The last instance has no partner left to take its work, so it reaches its boundary too.
        awaitCrash();
    }

    private Instance start(FailPoint boundary) throws IOException {
        // An instance looks for deadlines only five times a second.
        int passes = 1 + random.nextInt(boundary.name().contains("DEADLINE") ? MOST_PASSES / 10 : MOST_PASSES);
        var command =
                ChildJvm.command(Agency.class, "-Xmx128m", "-Dwarren.fail-point=%s:%s".formatted(boundary, passes));
        command.addAll(List.of(
                vhost.amqpUri().toString(),
                url(agencyDatabase),
                url(participantsDatabase),
                TIMEOUT.toString(),
                String.valueOf(seed)));
        Path output = Files.createDirectories(Path.of("target", "saga-crashes"))
                .resolve("%s-%s.log".formatted(crashes + running.size(), boundary));
        var process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        return new Instance(process.start(), output);
    }

    private static String url(TestDatabase database) {
        return "%s?user=%s&password=%s".formatted(database.jdbcUrl(), database.owner(), database.password());
    }

    private void awaitCrash() {
        Instance crashed = await("a crash of " + running)
                .atMost(Await.LIMIT.multipliedBy(LONG ? 5 : 1))
                .until(
                        () -> running.stream()
                                .filter(it -> !it.process().isAlive())
                                .toList(),
                        it -> !it.isEmpty())
                .getFirst();
        assertThat(crashed.process().exitValue())
                .as("exit code; see %s", crashed.log())
                .isEqualTo(KILLED);
        running.remove(crashed);
        crashes++;
    }

    /** A late answer can reopen a saga, so the ledger counts only after a pass in which no message was handled. */
    private void awaitEnd(Warren survivor, Warren partners) throws Exception {
        long handled;
        do {
            handled = count("inbox");
            await("seed " + seed).until(() -> survivor.sagas().waiting(), List::isEmpty);
            survivor.awaitIdle(Await.LIMIT);
            partners.awaitIdle(Await.LIMIT);
            survivor.awaitIdle(Await.LIMIT);
        } while (handled != count("inbox"));
        await("seed " + seed)
                .untilAsserted(() -> assertThat(ledger.violations()).isEmpty());
    }

    private void assertThatTheLedgerFindsPlantedFaults() throws SQLException {
        plant(participants, "COMPLETED", "update rooms set held = not held where trip = ?", "rooms=null");
        plant(participants, "COMPENSATED", "update rooms set held = not held where trip = ?", "rooms=1");
        plant(participants, "COMPLETED", "update flights set requests = 3 - requests where trip = ?", "flights=2");
        plant(participants, "COMPLETED", "update payments set refunded = not refunded where trip = ?", "charges=null");
        plant(agency, "COMPLETED", "update trips set cancelled = not cancelled where id = ?", "cancelled=true");
        Sql.transact(agency, it -> Sql.update(it, "insert into endings select * from endings limit 1"));
        assertThat(ledger.violations()).singleElement().asString().contains("+COMP");
    }

    /** @param fault a statement that undoes itself when it runs again */
    private void plant(DataSource database, String status, String fault, String violation) throws SQLException {
        String query = "select key::uuid from warren_sagas where status = ? limit 1";
        UUID trip = Sql.select(agency, query, row -> row.id("key"), status).getFirst();
        Sql.transact(database, it -> Sql.update(it, fault, trip));
        assertThat(ledger.violations()).singleElement().asString().contains(trip.toString(), violation);
        Sql.transact(database, it -> Sql.update(it, fault, trip));
    }

    private long count(String rows) throws SQLException {
        return Sql.select(agency, "select count(*) from " + rows, row -> row.number("count"))
                .getFirst();
    }
}
