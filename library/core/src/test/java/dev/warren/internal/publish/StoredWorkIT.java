package dev.warren.internal.publish;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.connections.Forwarding;
import dev.warren.internal.health.Unfinished;
import dev.warren.internal.jdbc.RuntimeTables;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Set;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class StoredWorkIT {
    private long second;

    @Test
    void empty_tables_are_queried_every_18_seconds() throws SQLException {
        var queriedAt = new ArrayList<Long>();
        try (var tables = new RuntimeTables()) {
            var counting = Forwarding.to(tables.database, DataSource.class, call -> {
                if (call.name().equals("getConnection")) {
                    queriedAt.add(second);
                }
                return call.proceed();
            });
            var work = new StoredWork(
                    new Participant("tally-service", "tally", Set.of()),
                    counting,
                    InstantSource.system(),
                    Duration.ofSeconds(40),
                    () -> Duration.ofSeconds(second).toNanos());

            for (; second < 60; second++) {
                assertThat(work.find()).isEmpty();
            }
        }
        assertThat(queriedAt).containsExactly(0L, 18L, 36L, 54L);
    }

    @Test
    void a_retry_that_fell_due_before_the_start_is_as_old_as_the_instance() throws SQLException {
        var service = new Participant("tally-service", "tally", Set.of());
        try (var tables = new RuntimeTables()) {
            Sql.transact(tables.database, it -> Sql.update(it, """
                    insert into outbox (id, exchange, routing_key, properties, body, said_at, claimed_at)
                    values (gen_random_uuid(), ?, ?, '', '', now() - interval '1 hour', now() - interval '61 minutes')""", service.ownExchange(), service.queue()));
            var work = new StoredWork(
                    service,
                    tables.database,
                    InstantSource.system(),
                    Duration.ofSeconds(40),
                    () -> Duration.ofSeconds(second).toNanos());

            assertThat(work.find()).map(Unfinished::age).containsExactly(Duration.ZERO);
            second = 41;
            assertThat(work.find()).map(Unfinished::age).containsExactly(Duration.ofSeconds(41));
        }
    }
}
