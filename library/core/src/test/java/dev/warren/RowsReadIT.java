package dev.warren;

import static dev.warren.Orders.PAY;
import static dev.warren.Orders.awaitPosition;
import static dev.warren.Orders.saga;
import static dev.warren.Orders.service;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Orders.Charge;
import dev.warren.Orders.Charged;
import dev.warren.Orders.Order;
import dev.warren.Orders.Refunded;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.internal.jdbc.Schema;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.deadletters.Filter;
import dev.warren.saga.SagaDefinition;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An idle period and a short workload read no more rows from full tables than from empty ones, apart from samples. */
@Tag("slow")
class RowsReadIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    RowsReadIT() throws SQLException {}

    /** Reading a table whole even once must exceed the {@link #NOISE} of several periods. */
    private static final int ROWS = 20_000;

    /** The same for a table of which the service reads {@link #SAMPLES}. */
    private static final int SAMPLED_ROWS = 100_000;

    /** Longer than the thirty seconds of the gauges. The test shortens the other intervals. */
    private static final Duration IDLE = ofSeconds(32);

    /** The planner reads the ends of an index, and the number of polls varies. */
    private static final long NOISE = 1_000;

    /**
     * How many rows the periodic samples can read in thirty seconds. The gauges of parked dead letters, parked sagas and
     * the oldest unsent event stop at 10,000, and the search for stranded held events reads 2,000 every ten seconds.
     */
    private static final Map<String, Integer> SAMPLES =
            Map.of("dead_letters", 10_000, "warren_sagas", 10_000, "held_events", 12_000, "outbox", 90_000);

    /** They are due within the minute, and after the measurement. Each count for the gauges reads them once. */
    private static final String RETRIES = """
        insert into outbox select gen_random_uuid(), 'workshop.own', 'workshop.events', '\\x0000', '', due, due - interval '5 seconds'
        from generate_series(1, 30000), lateral (select now() + interval '58 seconds' as due) as it""";

    private static final String READ = """
        select relname, seq_tup_read + (select sum(idx_tup_read) from pg_stat_user_indexes where relid = t.relid) as rows
        from pg_stat_user_tables as t""";

    @Event("workshop.person-erased.v1")
    record PersonErased(UUID person) {}

    private final SagaDefinition<Order> order = saga("order")
            .startsOn(Job.class, it -> new Order(it.name(), null))
            .step(
                    "pay",
                    s -> s.publish(Charge.class, it -> new Charge(it.id(), ""))
                            .completesOn(Charged.class)
                            .timeout(ofHours(1)))
            .step("call", s -> s.call(PAY, it -> it).timeout(ofHours(1)))
            .sleep("rest", ofMillis(1));

    private Warren startService() throws InterruptedException {
        return workshop.start(service(workshop, order)
                .publishes(PersonErased.class)
                .erasesSubjectOn(PersonErased.class)
                .set("messaging.retention.interval", ofSeconds(2))
                .set("messaging.health.stall-threshold", ofSeconds(10))
                .recurring("tick", now -> now.plusSeconds(3), time -> new Refunded("tick"))
                .effect(PAY, (it, key) -> {})
                .on(Charge.class, (it, transaction) -> transaction.publish(new Charged(it.order(), "")))
                .on(Workshop.Step.class, (it, transaction) -> Workshop.store(transaction, it.toString()))
                .on(Note.class, (it, transaction) -> {
                    throw new NonRetryableException("always");
                }));
    }

    @Test
    void no_periodic_or_per_message_statement_reads_a_whole_table() throws Exception {
        assertThat(Stream.concat(FullTables.names().stream(), FullTables.BOUNDED.stream()))
                .as("each table is filled or bounded")
                .containsExactlyInAnyOrderElementsOf(Schema.TABLES);
        Map<String, Long> empty;
        try (Warren warren = startService()) {
            empty = measure(warren, "empty");
        }
        for (String table : FullTables.names()) {
            FullTables.fill(workshop.database, table, SAMPLES.containsKey(table) ? SAMPLED_ROWS : ROWS);
        }
        // An outage extends every deadline, and a pause of a busy machine must not count as one.
        workshop.execute(
                "update publishing set last_at = now() + interval '1 hour'; create rule no_outage as on update to publishing do instead nothing");
        Warren warren = startService();
        awaitIndexes(
                7, "_finished|letters_by_type|_recurring|audit_by_subject|(held_events|suspects|redrives)_by_time");
        workshop.execute(RETRIES);
        long began = System.nanoTime();
        Map<String, Long> full = measure(warren, "full");
        long periods = 1 + Duration.ofNanos(System.nanoTime() - began).toSeconds() / 30;

        FullTables.names()
                .forEach(it ->
                        System.out.printf("Rows read from %s: %s empty, %s full%n", it, empty.get(it), full.get(it)));
        assertThat(FullTables.names())
                .allSatisfy(it -> assertThat(full.get(it))
                        .as(it)
                        .isLessThan(2 * empty.get(it) + periods * (NOISE + SAMPLES.getOrDefault(it, 0))));
    }

    @Test
    void finding_the_dead_letters_of_one_type_reads_no_others() throws Exception {
        startService().close();
        FullTables.fill(workshop.database, "dead_letters", 20_000);
        workshop.execute("update dead_letters set status = 'PARKED'; analyze dead_letters");
        Warren warren = startService();
        awaitIndexes(2, "dead_letters_(finished|by_type)");
        var ofType = new Filter(Filter.PARKED.status(), Optional.of("workshop.rare.v1"), Optional.empty());
        long before = rowsRead().get("dead_letters");

        // Often enough for PostgreSQL to consider a cached plan.
        for (int i = 0; i < 20; i++) {
            assertThat(warren.deadLetters().list(Filter.PARKED, Optional.empty(), 1))
                    .hasSize(1);
            assertThat(warren.deadLetters().list(ofType, Optional.empty(), 50)).isEmpty();
            assertThat(warren.deadLetters().forecast(ofType)).hasToString("0 of 0 would be handled");
        }

        assertThat(rowsRead().get("dead_letters") - before).isLessThan(3L * SAMPLES.get("dead_letters"));
    }

    private void awaitIndexes(int count, String names) {
        String valid = "select 1 from pg_index where indisvalid and indexrelid::regclass::text ~ '%s'".formatted(names);
        await().until(() -> workshop.texts(valid).size() == count);
    }

    private Map<String, Long> measure(Warren warren, String run) throws Exception {
        Map<String, Long> before = rowsRead();
        Instant end = Instant.now().plus(IDLE);
        await().until(() -> Instant.now().isAfter(end));
        int handled = workshop.done().size();
        for (int i = 0; i < 10; i++) {
            workshop.publish(new Job(run + i), new Workshop.Step(run, i), new Note(run + i));
        }
        await().until(() -> workshop.done().size() == handled + 10);
        awaitPosition(warren, "order", run + 9, "COMPLETED");
        var read = new HashMap<>(rowsRead());
        read.replaceAll((table, rows) -> rows - before.get(table));
        return read;
    }

    /** A session reports its statistics when it ends. */
    private Map<String, Long> rowsRead() throws SQLException {
        var pool = workshop.database;
        // The pool would keep a connection that it is just opening.
        workshop.fillPool();
        String now = workshop.texts("select now()").getFirst();
        pool.getHikariPoolMXBean().softEvictConnections();
        await().until(() -> workshop.texts(
                        "select pid from pg_stat_activity where datname = current_database() and backend_start < '%s'"
                                .formatted(now))
                .isEmpty());
        return Sql.select(workshop.database, READ, row -> Map.entry(row.text("relname"), row.number("rows"))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
