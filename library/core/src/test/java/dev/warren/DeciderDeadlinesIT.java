package dev.warren;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Job;
import dev.warren.local.Await;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The deadline of a decider with its own table waits for the service's queue. */
@Tag("slow")
class DeciderDeadlinesIT {

    /** Stores each input in the table {@code done}, and has one deadline until that is stored too. */
    private record Log(Instant deadline)
            implements Decider<String, String, String, Void>, States<String, String, String> {

        @Override
        public String toInput(Object event, long sequence) {
            return ((Job) event).name();
        }

        @Override
        public String key(String input) {
            return input;
        }

        @Override
        public Decision<String, Void> decide(@Nullable String state, String input, Instant now) {
            return Decision.become(input);
        }

        @Override
        public Map<String, String> load(Connection transaction, Collection<String> inputs) {
            return Map.of();
        }

        /** The changes are sorted by key, so the deadline is the last of its batch. */
        @Override
        public void save(Connection transaction, Collection<Change<String>> changes) throws SQLException {
            for (var change : changes) {
                Sql.update(transaction, "insert into done (name) values (?)", change.after());
            }
        }

        @Override
        public List<String> due(Connection connection, Instant now, int limit) throws SQLException {
            String open = "select where ? and not exists (select from done where name = 'timeout')";
            return Sql.select(connection, open, row -> "timeout", !deadline.isAfter(now));
        }
    }

    private static WarrenBuilder service(Workshop workshop) {
        return Warren.service("log")
                .database(workshop.database)
                .broker(workshop.vhost.amqpUri().toString())
                .consumes(Job.class)
                .set("messaging.prefetch", 4);
    }

    @Test
    @SuppressWarnings("try")
    void after_downtime_a_backlog_comes_before_a_deadline_that_is_not_extended() throws Exception {
        try (var workshop = new Workshop();
                var queues = new Queues(workshop)) {
            var never = new Log(Instant.MAX);
            try (var first = service(workshop).start(never, never)) {
                first.warren().awaitBroker(Await.LIMIT);
            }
            workshop.execute("create schema publisher");
            workshop.start(Warren.service("publisher")
                    .database(workshop.database)
                    .set("messaging.schema", "publisher")
                    .broker(workshop.vhost.amqpUri().toString())
                    .publishes(Job.class));
            workshop.publish(Workshop.jobs(40));
            queues.awaitReady("log.events", 40);
            var log = new Log(Instant.now());

            try (var second = service(workshop).start(log, log)) {
                await().until(() -> workshop.done().size() == 41);
            }

            assertThat(workshop.done()).endsWith("timeout");
        }
    }
}
