package dev.warren.notifications.storage;

import dev.warren.events.NotificationId;
import dev.warren.messaging.database.Sql;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.SendingRights;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.UUID;
import javax.sql.DataSource;

/** The rights to send, as they stand in {@code notifications}. */
@Singleton
final class SenderRows implements SendingRights {

    /** One with a later deadline rests: somebody else has tried it meanwhile. */
    private static final String KEEP = """
            update notifications set deadline = ?, sender = ?
            where notification_id = any(?) and status = 'SENDING' and deadline <= ? and (sender is null or sender = ?)""";

    /** As whom this instance sends. */
    private final UUID sender = UUID.randomUUID();

    private final DataSource database;

    SenderRows(DataSource database) {
        this.database = database;
    }

    @Override
    public int keep(Collection<NotificationId> mails, Instant now) throws SQLException {
        var deadline = now.plus(Sending.WINDOW);
        var ids = Sql.array("uuid", mails, NotificationId::value);
        return Sql.transact(database, it -> Sql.update(it, KEEP, deadline, sender, ids, deadline, sender));
    }
}
