package dev.warren.notifications.storage;

import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;
import static dev.warren.notifications.storage.StoredJson.DETAILS;
import static dev.warren.notifications.storage.StoredJson.ITEMS;

import dev.warren.events.Channel;
import dev.warren.events.NotificationFailure;
import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.Notification.Failed;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Notification.Sent;
import dev.warren.notifications.domain.Notification.Skipped;
import dev.warren.notifications.domain.Notification.WaitingForAddress;
import dev.warren.notifications.domain.NotificationStatus;
import dev.warren.notifications.domain.Topic;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The rows of {@code notifications}. */
final class NotificationRows {

    static final Table<Notification> TABLE = new Table<>(
                    "notifications",
                    NotificationRows::read,
                    fixed("notification_id", "uuid", it -> it.id().value()),
                    fixed("order_id", "uuid", it -> it.notice().orderId().value()),
                    fixed("user_id", "uuid", it -> it.notice().userId().value()),
                    fixed("template", "text", it -> it.notice().topic().kind().name()),
                    fixed("serial", "bigint", it -> it.notice().topic().serial()),
                    fixed("channel", "text", it -> it.notice().channel().name()),
                    fixed("total_minor", "bigint", it -> it.notice().total().getAmountMinorLong()),
                    fixed(
                            "currency",
                            "text",
                            it -> it.notice().total().getCurrencyUnit().getCode()),
                    fixed(
                            "cancellation_reason",
                            "text",
                            it -> StoredReason.nearest(it.notice().reason())),
                    fixed("exact_reason", "text", it -> it.notice().reason()),
                    fixed("cancelled_by_staff", "boolean", it -> it.notice().byStaff()),
                    fixed("items", "text", it -> ITEMS.write(it.notice().items())),
                    fixed("details", "text", it -> DETAILS.write(it.notice().details())),
                    fixed("refusal_code", "text", it -> it.notice().refusalCode()),
                    fixed("resend_key", "uuid", it -> it.notice().resendKey()),
                    fixed("refund_reference", "text", it -> it.notice().refund()),
                    column("status", "text", NotificationStatus::of),
                    column("failure", "text", it -> it instanceof Failed failed ? failed.reason() : null),
                    column("attempts", "int", it -> it instanceof Sending sending ? sending.attempts() : null),
                    column("deadline", "timestamptz", NotificationRows::deadline),
                    // Whoever begins to send it says so later, in SenderRows.
                    column("sender", "uuid", it -> null),
                    column(
                            "put_off_since",
                            "timestamptz",
                            it -> it instanceof Sending sending ? sending.putOffSince() : null),
                    column(
                            "is_account_refused",
                            "boolean",
                            it -> it instanceof Sending sending && sending.isAccountRefused()),
                    column("updated_at", "timestamptz", Notification::since))
            .withSteps();

    /** Not locked: whoever changes one holds the lock of its recipient. */
    private static final String BY_ID_OR_WAITING = """
            notification_id = any(?)
            union all
            select %s from notifications where user_id = any(?) and status = 'WAITING_FOR_ADDRESS'""".formatted(TABLE.names());

    /** Selects the notifications of one order, with the parameters of {@link #range}. */
    static final String OF_ORDER = "notification_id between ? and ? and order_id = ?";

    private NotificationRows() {}

    /** The ids of an order's notifications begin alike. */
    static List<UUID> range(OrderId order) {
        long beginning = Notice.id(order, Topic.ORDER_CONFIRMED).value().getMostSignificantBits();
        return List.of(new UUID(beginning, 0), new UUID(beginning, -1), order.value());
    }

    static @Nullable Instant deadline(Notification notification) {
        return switch (notification) {
            case WaitingForAddress it -> it.deadline();
            case Sending it -> it.deadline();
            case Sent it -> null;
            case Failed it -> null;
            case Skipped it -> null;
        };
    }

    /** Those with one of the ids, and all that wait for the address of one of the users. */
    static List<Notification> load(Connection transaction, Collection<NotificationId> ids, Collection<UserId> users)
            throws SQLException {
        if (users.isEmpty() && ids.size() == 2) {
            // The ids of one order. Without arrays, PostgreSQL reuses its plan.
            return TABLE.select(
                    transaction,
                    "notification_id in (?, ?)",
                    ids.stream().map(NotificationId::value).toArray());
        }
        return TABLE.select(
                transaction,
                BY_ID_OR_WAITING,
                Sql.array("uuid", ids, NotificationId::value),
                Sql.array("uuid", users, UserId::value));
    }

    private static Notification read(Row row) throws SQLException {
        var notice = notice(row);
        var since = row.time("updated_at");
        return switch (NotificationStatus.valueOf(row.text("status"))) {
            case WAITING_FOR_ADDRESS -> new WaitingForAddress(notice, since, row.time("deadline"));
            case SENDING ->
                new Sending(
                        notice,
                        since,
                        (int) row.number("attempts"),
                        row.time("deadline"),
                        row.time("put_off_since"),
                        row.flag("is_account_refused"));
            case SENT -> new Sent(notice, since);
            case FAILED -> new Failed(notice, NotificationFailure.valueOf(row.text("failure")), since);
            case SKIPPED -> new Skipped(notice, since);
        };
    }

    static Topic topic(Row row) throws SQLException {
        return Topic.of(row.constant(Topic.Kind.class, "template"), row.number("serial"));
    }

    private static Notice notice(Row row) throws SQLException {
        return new Notice(
                new NotificationId(row.id("notification_id")),
                new OrderId(row.id("order_id")),
                new UserId(row.id("user_id")),
                topic(row),
                Channel.valueOf(row.text("channel")),
                Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("total_minor")),
                StoredReason.read(row),
                row.flag("cancelled_by_staff"),
                ITEMS.read(row),
                row.text("refusal_code"),
                row.id("resend_key"),
                row.text("refund_reference"),
                DETAILS.read(row));
    }
}
