package dev.warren.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.uuid.Generators;
import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.consume.Inbox;
import dev.warren.local.Await;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the deletion of expired rows.
 *
 * <p>With {@code -Dwarren.aged-rows=1000000 -Dwarren.benchmark=true} on two virtual cores, an instance deleted 25,000
 * inbox rows per second. A larger {@code messaging.retention.batch-size} or more instances delete more.
 */
@Order(1)
@Tag("slow")
class RetentionIT {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);
    private static final Duration MONTH = Duration.ofDays(30);

    /** A backlog of a million takes a while: {@code -Dwarren.aged-rows=1000000}. */
    private static final int BACKLOG = Integer.getInteger("warren.aged-rows", 40_000);

    private static final Duration A_MOMENT = Duration.ofMillis(1);
    private static final AgedRows INBOX = AgedRows.deleted("inbox", "handled_at", MONTH);

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    @AutoClose
    private final RuntimeTables tables = new RuntimeTables();

    /** Adds messages that were all handled so long ago. */
    private void handled(int messages, Duration ago) throws SQLException {
        tables.run(
                "insert into inbox select gen_random_uuid(), ? from generate_series(1, ?)", NOW.minus(ago), messages);
    }

    @Test
    void old_rows_go_and_young_ones_stay() throws Exception {
        handled(3, MONTH.plus(A_MOMENT));
        handled(4, MONTH);
        handled(5, Duration.ZERO);

        assertThat(clean(INBOX, 100)).isEqualTo(3);
        assertThat(clean(INBOX, 100)).isZero();
        assertThat(tables.count("inbox")).isEqualTo(9);
    }

    @Test
    void the_oldest_go_first_and_no_more_than_a_batch() throws Exception {
        handled(10, MONTH.plusDays(1));
        handled(10, MONTH.plusDays(2));

        assertThat(clean(INBOX, 10)).isEqualTo(10);
        assertThat(tables.count("inbox where handled_at < timestamptz '%s' - interval '31 days'".formatted(NOW)))
                .isZero();
        assertThat(tables.count("inbox")).isEqualTo(10);
    }

    @Test
    void a_condition_spares_what_is_still_needed() throws Exception {
        for (String status : List.of("PARKED", "REDRIVEN", "HANDLED", "DISCARDED")) {
            tables.run("""
                    insert into dead_letters values (gen_random_uuid(), '%1$s', '', null, 'why', 'who', 1, '2020-01-01', '2020-01-01',
                    '%1$s', 1, '', '')""".formatted(status));
        }

        assertThat(clean(runtimeTable("dead_letters"), 100)).isEqualTo(2);
        assertThat(tables.count("dead_letters where status in ('PARKED', 'REDRIVEN')"))
                .isEqualTo(2);
    }

    @Test
    void every_table_of_the_runtime_can_be_cleaned() throws Exception {
        for (AgedRows table : runtimeTables()) {
            assertThat(clean(table, 100)).as(table.what()).isZero();
        }
        assertThat(runtimeTables())
                .extracting(AgedRows::what)
                .containsExactlyInAnyOrder(
                        "inbox",
                        "suspects",
                        "dead_letters",
                        "dead_letter_audit",
                        "redrives",
                        "warren_sagas",
                        "warren_saga_commands",
                        "warren_consumers",
                        "warren_returning_messages",
                        "warren_saga_audit",
                        "warren_console_audit");
    }

    @Test
    void a_column_is_emptied_and_its_row_stays() throws Exception {
        tables.define("create table pages (bookmark text, at timestamptz)");
        tables.run(
                "insert into pages values ('old', '2020-01-01'), ('young', '%s'), (null, '2020-01-01')".formatted(NOW));
        var bookmarks = AgedRows.emptied("pages", "bookmark", "at", MONTH);

        assertThat(clean(bookmarks, 100)).isEqualTo(1);
        assertThat(clean(bookmarks, 100)).isZero();
        assertThat(tables.count("pages")).isEqualTo(3);
        assertThat(tables.count("pages where bookmark = 'young'")).isEqualTo(1);
        assertThat(tables.count("pages where bookmark is null")).isEqualTo(2);
    }

    @Test
    void what_another_transaction_holds_is_left_for_the_next_time() throws Exception {
        handled(10, MONTH.plusDays(1));
        try (var other = tables.database.getConnection()) {
            other.setAutoCommit(false);
            other.createStatement().execute("select from inbox limit 4 for update");

            assertThat(clean(INBOX, 100)).isEqualTo(6);
            other.rollback();
        }
        assertThat(clean(INBOX, 100)).isEqualTo(4);
    }

    @Test
    void a_backlog_goes_while_batches_commit_without_waiting_for_a_lock() throws Exception {
        handled(BACKLOG, MONTH.plusDays(1));
        tables.run("analyze inbox");
        int committed = 0;
        try (var cleaner = cleaner(List.of(INBOX), Math.min(BACKLOG / 20, 5_000));
                var batches = tables.database.getConnection()) {
            batches.setAutoCommit(false);
            // Whoever waits for a lock for longer fails, and the test with it.
            batches.createStatement().execute("set lock_timeout = '50ms'");
            batches.commit();
            cleaner.start(() -> true);
            long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
            while (cleaned("inbox") < BACKLOG) {
                assertThat(System.nanoTime()).as("cleaned in two minutes").isLessThan(deadline);
                committed += new Inbox().insert(batches, someIds(256), NOW).size();
                batches.commit();
            }
        }
        assertThat(committed).as("messages handled meanwhile").isGreaterThan(256);
        assertThat(tables.count("inbox")).isEqualTo(committed);
    }

    @Test
    void two_instances_share_the_work() throws Exception {
        handled(10_000, MONTH.plusDays(1));
        try (var one = cleaner(List.of(INBOX), 500);
                var other = cleaner(List.of(INBOX), 500)) {
            one.start(() -> true);
            other.start(() -> true);
            await().until(() -> tables.count("inbox") == 0);
        }
        assertThat(cleaned("inbox")).as("each row counted once").isEqualTo(10_000);
    }

    @Test
    void a_table_that_cannot_be_cleaned_is_tried_again_and_holds_up_no_other() throws Exception {
        handled(3, MONTH.plusDays(1));
        var missing = AgedRows.deleted("papers", "at", MONTH);
        try (var cleaner = cleaner(List.of(missing, INBOX), 100)) {
            cleaner.start(() -> true);
            await().until(() -> cleaned("inbox") == 3);

            tables.define("create table papers as select timestamptz '2020-01-01' as at");
            await().until(() -> cleaned("papers") == 1);
        }
    }

    @Test
    void while_no_row_is_old_a_round_takes_one_transaction() throws Exception {
        var borrowed = new AtomicInteger();
        var counting = Forwarding.to(tables.database, DataSource.class, call -> {
            borrowed.addAndGet(call.name().equals("getConnection") ? 1 : 0);
            return call.proceed();
        });
        var settings = new RetentionSettings(MONTH, MONTH, MONTH, MONTH, Duration.ofMinutes(1), 100);
        try (var cleaner = new Cleaner(counting, runtimeTables(), settings, CLOCK, meters)) {
            cleaner.round();
            borrowed.set(0);

            cleaner.round();
            assertThat(borrowed).hasValue(1);

            handled(3, MONTH.plusDays(1));
            cleaner.round();
            assertThat(cleaned("inbox")).isEqualTo(3);
        }
    }

    @Test
    void nothing_is_touched_before_the_database_is_ready() throws Exception {
        handled(3, MONTH.plusDays(1));
        var asked = new CountDownLatch(2);
        try (var cleaner = cleaner(List.of(INBOX), 100)) {
            cleaner.start(() -> {
                asked.countDown();
                return false;
            });
            assertThat(asked.await(Await.LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
        assertThat(tables.count("inbox")).isEqualTo(3);
    }

    private static List<AgedRows> runtimeTables() {
        return new RetentionSettings(MONTH, MONTH, MONTH, MONTH, Duration.ofMinutes(1), 100).tables();
    }

    private static AgedRows runtimeTable(String name) {
        return runtimeTables().stream()
                .filter(table -> table.what().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Cleaner cleaner(List<AgedRows> aged, int batchSize) {
        var settings = new RetentionSettings(MONTH, MONTH, MONTH, MONTH, Duration.ofSeconds(1), batchSize);
        return new Cleaner(tables.database, aged, settings, CLOCK, meters);
    }

    private int clean(AgedRows rows, int limit) throws SQLException {
        try (var connection = tables.database.getConnection()) {
            return rows.clean(connection, NOW, limit);
        }
    }

    private double cleaned(String table) {
        return meters.get("warren.retention.cleaned")
                .tag("table", table)
                .counter()
                .count();
    }

    private static List<UUID> someIds(int count) {
        var ids = Generators.timeBasedEpochGenerator();
        return Stream.generate(ids::generate).limit(count).toList();
    }
}
