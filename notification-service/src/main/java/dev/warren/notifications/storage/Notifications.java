package dev.warren.notifications.storage;

import dev.warren.events.Channel;
import dev.warren.events.OrderId;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.NotificationStatus;
import dev.warren.notifications.domain.Topic;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** The notifications as people read them, newest order first. Every method blocks on the database; thread-safe. */
@Singleton
public final class Notifications {

    private static final String SELECT = """
            select notification_id, order_id, user_id, channel, template, status, failure, updated_at, (%s) as resendable
            from notifications email where\s""".formatted(ResendRules.BY_STAFF);

    private static final String NEWEST = "notification_id < ? order by notification_id desc limit ?";

    /**
     * With {@code user_id = ?}, the planner would walk through all notifications in search of a large customer's. It
     * expects few rows in this range, and would read and sort them all if it knew that the limit is higher.
     */
    private static final String NEWEST_OF_USER = """
            user_id >= ? and (user_id, notification_id) < (?, ?)
            order by user_id desc, notification_id desc limit (select ?)""";

    private static final UUID ABOVE_ALL = new UUID(-1, -1);

    private final DataSource database;

    Notifications(DataSource database) {
        this.database = database;
    }

    /**
     * Which notifications are asked for.
     *
     * @param owner to whom all of them must be; empty for anybody
     * @param user the user that the request names; empty for any
     * @param order about which; empty for any
     */
    public record Which(Optional<UUID> owner, Optional<UUID> user, Optional<OrderId> order) {}

    /** @param below the last id of the page before, if any */
    public List<NotificationSummary> page(Which which, Optional<UUID> below, int limit) throws SQLException {
        List<UUID> users = Stream.concat(which.owner().stream(), which.user().stream())
                .distinct()
                .toList();
        if (users.size() > 1) {
            return List.of();
        }
        UUID end = below.orElse(ABOVE_ALL);
        if (which.order().isEmpty()) {
            return users.isEmpty()
                    ? select(NEWEST, end, limit)
                    : select(NEWEST_OF_USER, users.getFirst(), users.getFirst(), end, limit);
        }
        var parameters = new ArrayList<Object>(users);
        parameters.addAll(NotificationRows.range(which.order().get()));
        parameters.addAll(List.of(end, limit));
        return select(
                "user_id = ? and ".repeat(users.size()) + NotificationRows.OF_ORDER + " and " + NEWEST,
                parameters.toArray());
    }

    private List<NotificationSummary> select(String condition, Object... parameters) throws SQLException {
        return Sql.select(database, SELECT + condition, Notifications::summary, parameters);
    }

    public Optional<Notice> find(UUID id) throws SQLException {
        return NotificationRows.TABLE.select(database, "notification_id = ?", id).stream()
                .map(Notification::notice)
                .findFirst();
    }

    /** Returns the original of this email and its copies. */
    public List<Notice> copies(Notice notice) throws SQLException {
        return NotificationRows.TABLE
                .select(
                        database,
                        NotificationRows.OF_ORDER,
                        NotificationRows.range(notice.orderId()).toArray())
                .stream()
                .map(Notification::notice)
                .filter(it -> it.topic().copy(0).equals(notice.topic().copy(0)))
                .toList();
    }

    private static NotificationSummary summary(Row row) throws SQLException {
        var status = NotificationStatus.valueOf(row.text("status"));
        var updatedAt = row.time("updated_at");
        return new NotificationSummary(
                row.id("notification_id"),
                row.id("order_id"),
                row.id("user_id"),
                Channel.valueOf(row.text("channel")),
                row.constant(Topic.Kind.class, "template").toString(),
                status,
                row.text("failure"),
                status == NotificationStatus.SENT ? updatedAt : null,
                updatedAt,
                row.flag("resendable"));
    }
}
