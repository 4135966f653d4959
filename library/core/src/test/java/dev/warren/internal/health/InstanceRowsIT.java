package dev.warren.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.internal.health.Declared.Kind;
import dev.warren.internal.jdbc.AddedColumns;
import dev.warren.internal.jdbc.Migrated;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class InstanceRowsIT {

    @Test
    void reading_continues_after_a_migration_has_added_a_column() throws SQLException {
        var rows = new InstanceRows(new Participant("shop-service", "shop", Set.of()), UUID.randomUUID());

        AddedColumns.runBeforeAndAfter(
                it -> rows.read(it, Set.of(), Instant.EPOCH, Instant.EPOCH),
                "warren_instances",
                "warren_subscriptions");
    }

    @Test
    void the_latest_declarations_of_an_absent_handler_are_kept_until_its_queue_is_deleted() throws SQLException {
        var service = new Participant("shop", "shop", Set.of());
        var handler = new Declared(Kind.HANDLER, "export", "shop.job.v1", "shop.handler.export.events");
        var formerSource = new Declared(Kind.SOURCE, "export", "shop.job.v1", "former");
        var source = new Declared(Kind.SOURCE, "export", "shop.job.v1", "jobs");
        var rows = new InstanceRows(service, UUID.randomUUID());

        try (var pool = Migrated.pool()) {
            List<UUID> remaining = Sql.transact(pool, transaction -> {
                insertStopped(transaction, 2, Set.of(handler, formerSource));
                insertStopped(transaction, 1, Set.of(handler, source));
                Sql.update(transaction, "insert into warren_queues values ('shop', ?)", handler.queue());

                assertThat(beat(rows, transaction).lacking()).isEmpty();
                assertThat(beat(rows, transaction).queued()).containsOnly(handler, source);
                Sql.update(transaction, "delete from warren_queues");
                assertThat(beat(rows, transaction).queued()).isEmpty();
                return Sql.select(transaction, "select id from warren_instances", row -> row.id("id"));
            });

            assertThat(remaining).containsExactly(rows.instance());
        }
    }

    private static void insertStopped(Connection transaction, int daysAgo, Set<Declared> declared) throws SQLException {
        Sql.update(
                transaction,
                "insert into warren_instances values ('shop', ?, ?, now() - ? * interval '1 day', true, 'epoch')",
                UUID.randomUUID(),
                Sql.array("text", declared, Declared::text),
                daysAgo);
    }

    private static Peers beat(InstanceRows rows, Connection transaction) throws SQLException {
        Instant now = Instant.now();
        Peers peers = rows.read(transaction, Set.of(), now, now.minus(InstanceDeclarations.REMOVED_AFTER));
        rows.write(transaction, peers, false);
        return peers;
    }
}
