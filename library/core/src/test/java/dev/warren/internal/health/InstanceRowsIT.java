package dev.warren.internal.health;

import dev.warren.internal.jdbc.AddedColumns;
import dev.warren.internal.support.Participant;
import java.sql.SQLException;
import java.time.Instant;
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
}
