package dev.warren.internal.recovery;

import dev.warren.internal.jdbc.AddedColumns;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SubscriptionRowsIT {

    @Test
    void reading_continues_after_a_migration_has_added_a_column() throws SQLException {
        AddedColumns.runBeforeAndAfter(it -> Subscriptions.read(it, "shop"), "warren_subscriptions");
    }
}
