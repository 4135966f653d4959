package dev.warren.console;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.console.Depot.Counted;
import dev.warren.console.Depot.Reminder;
import dev.warren.internal.events.Subjects;
import dev.warren.messaging.database.Sql;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures the console with a million rows in each table. Run it with {@code -Dwarren.benchmark=true}.
 *
 * <p>The figures are medians, with {@code -Dtest.flags=-XX:TieredStopAtLevel=4}. On two virtual cores, the indexing in
 * the background took seven minutes. A search then took 7 ms, and the list of dead-letter groups 0.2 s, or 6 s until
 * the first vacuum.
 */
@EnabledIfSystemProperty(named = "warren.benchmark", matches = "true", disabledReason = "it only measures")
class SearchBenchmarkIT {

    private static final int ROWS = Integer.getInteger("warren.rows", 1_000_000);
    private static final int REQUESTS = 21;

    /** Replaces the subject of a stored message, which is a UUID of the same length, with that of order {@code n}. */
    private static final String PROPERTIES = """
            overlay(properties placing convert_to(
                overlay(overlay(md5(n::text) placing '3' from 13) placing '8' from 17)::uuid::text, 'UTF8')
                from position(convert_to(?, 'UTF8') in properties))""";

    private static final String BODY = "convert_to(replace(convert_from(body, 'UTF8'), '7777777', n::text), 'UTF8')";

    @AutoClose
    private final Depot depot = new Depot();

    @Test
    void search_and_groups() throws Exception {
        Depot.Instance it = depot.start();
        it.publish(Stream.of(new Counted("7777777", false), new Counted("7777777", true)));
        it.warren().transact(tx -> it.warren().publishAt(Instant.now().plus(ofDays(1)), tx, new Reminder(7777777)));
        it.sell("7777777");
        await().until(() -> it.get("search?q=7777777").get("waiting").size() == 2 && depot.count("dead_letters") == 1);
        String subject = Subjects.id("7777777").toString();
        String each = ", generate_series(1, %s) as n".formatted(ROWS);
        depot.execute("""
                insert into dead_letters select gen_random_uuid(), n, body_hash, type, 'no ' || repeat('x', n %% 63) || ' for ' || n,
                handler, 1, now(), now(), status, 1, %s, %s from dead_letters""".formatted(PROPERTIES, BODY) + each, subject);
        depot.execute(
                "insert into outbox select gen_random_uuid(), exchange, routing_key, %s, %s, said_at, claimed_at from outbox"
                                .formatted(PROPERTIES, BODY)
                        + each + " where said_at > now() + interval '1 hour'",
                subject);
        depot.execute("""
                insert into warren_sagas (saga, key, status, since, progress, history)
                select saga, n, 'COMPLETED', since, progress, '' from warren_sagas""" + each);
        long began = System.nanoTime();
        await().atMost(ofHours(1))
                .pollInterval(ofSeconds(5))
                .until(() -> it.get("search?q=1").get("warnings").isEmpty());
        System.out.println("indexing: %s s"
                .formatted(Duration.ofNanos(System.nanoTime() - began).toSeconds()));

        assertThat(it.get("search?q=4711").findValuesAsText("subject")).containsExactly("4711", "4711");
        measure(it, "search, before a vacuum", n -> "search?q=" + (4711 + n));
        measure(it, "groups, before a vacuum", n -> "dead-letters/groups");
        try (var connection = depot.database.getConnection()) {
            Sql.update(connection, "vacuum analyze");
        }
        measure(it, "search", n -> "search?q=" + (8711 + n));
        measure(it, "groups", n -> "dead-letters/groups");
    }

    private static void measure(Depot.Instance it, String name, IntFunction<String> route) throws IOException {
        var millis = new ArrayList<Long>();
        for (int n = 0; n < REQUESTS; n++) {
            long began = System.nanoTime();
            it.get(route.apply(n));
            millis.add(Duration.ofNanos(System.nanoTime() - began).toMillis());
        }
        Collections.sort(millis);
        System.out.println(
                "%s: median %s ms, longest %s ms".formatted(name, millis.get(REQUESTS / 2), millis.getLast()));
    }
}
