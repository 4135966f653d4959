package dev.warren.notifications.storage;

import dev.warren.events.NotificationFailure;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.notifications.domain.NotificationInput.SendAgain;
import dev.warren.notifications.domain.Topic;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** Finds the notifications that have failed or are late. Every method blocks on the database. Thread-safe. */
@Singleton
public final class UnsentEmails {

    private static final String RESENDABLE =
            "from notifications email where status = 'FAILED' and updated_at >= ? and updated_at < ? and "
                    + ResendRules.AFTER_FAILURE;

    private static final String FAILED = """
            select failure, count(distinct user_id) as users from notifications
            where status = 'FAILED' and updated_at >= ? group by failure""";

    private static final String OVERDUE = """
            select count(distinct user_id) filter (where put_off_since is null or is_account_refused) as server,
                count(distinct user_id) filter (where put_off_since is not null and not is_account_refused) as recipient
            from notifications where status = 'SENDING' and updated_at < ?""";

    private final DataSource database;

    UnsentEmails(DataSource database) {
        this.database = database;
    }

    /** @param resend the command that sends the next copy */
    public record Resendable(SendAgain resend, Instant failedAt) {}

    /** Numbers of users, by what their emails wait for. */
    public record Overdue(long server, long recipient) {}

    public long countResendable(Instant from, Instant to) throws SQLException {
        return Sql.select(database, "select count(*) " + RESENDABLE, row -> row.number("count"), from, to)
                .getFirst();
    }

    /** Returns the earliest failures first. */
    public List<Resendable> resendable(Instant from, Instant to, int limit) throws SQLException {
        String sql =
                "select order_id, user_id, template, serial, updated_at " + RESENDABLE + "order by updated_at limit ?";
        return Sql.select(database, sql, UnsentEmails::resendable, from, to, limit);
    }

    private static Resendable resendable(Row row) throws SQLException {
        Topic failed = NotificationRows.topic(row);
        var resend = new SendAgain(
                new OrderId(row.id("order_id")), new UserId(row.id("user_id")), failed.copy(failed.copy() + 1), null);
        return new Resendable(resend, row.time("updated_at"));
    }

    /** Returns for how many users a notification has failed, by its reason. */
    public Map<NotificationFailure, Long> failedSince(Instant time) throws SQLException {
        return Sql.select(
                        database,
                        FAILED,
                        row -> Map.entry(row.constant(NotificationFailure.class, "failure"), row.number("users")),
                        time)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    public Overdue waitingSince(Instant time) throws SQLException {
        return Sql.select(database, OVERDUE, row -> new Overdue(row.number("server"), row.number("recipient")), time)
                .getFirst();
    }
}
