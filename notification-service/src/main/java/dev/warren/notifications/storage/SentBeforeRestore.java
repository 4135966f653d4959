package dev.warren.notifications.storage;

import dev.warren.events.NotificationId;
import dev.warren.messaging.database.Sql;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * The notifications that the command {@code after-restore} has found sent in the journal. Thread-safe.
 *
 * <p>They become sent without a second email. Only a confirmation or a cancellation publishes that it was sent, so the
 * other emails of a lost period are sent again, with the same Message-ID.
 */
@Singleton
public final class SentBeforeRestore {

    private static final String LOOK_UP = """
            select exists (select from sent_before_restore where notification_id = ?) as is_sent
            from sent_before_restore limit 1""";

    private final DataSource database;

    /** Rows are added only while the service is stopped, so a shop without any needs one query per start. */
    private volatile boolean isEmpty;

    SentBeforeRestore(DataSource database) {
        this.database = database;
    }

    /** May block on the database. */
    public boolean contains(NotificationId notification) throws SQLException {
        if (isEmpty) {
            return false;
        }
        var rows = Sql.select(database, LOOK_UP, row -> row.flag("is_sent"), notification.value());
        isEmpty = rows.isEmpty();
        return rows.contains(true);
    }
}
