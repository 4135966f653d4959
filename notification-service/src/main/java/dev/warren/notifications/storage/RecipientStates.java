package dev.warren.notifications.storage;

import static dev.warren.messaging.database.Table.column;
import static dev.warren.messaging.database.Table.fixed;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.States;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Sql;
import dev.warren.messaging.database.Table;
import dev.warren.messaging.database.Table.Column;
import dev.warren.notifications.domain.Contact;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.NotificationInput.AboutOrder;
import dev.warren.notifications.domain.NotificationInput.DeadlinePassed;
import dev.warren.notifications.domain.NotificationInput.OrderConfirmed;
import dev.warren.notifications.domain.NotificationInput.Shipped;
import dev.warren.notifications.domain.NotificationInput.UserNews;
import dev.warren.notifications.domain.Recipient;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * The recipients as the runtime loads and saves them. The lock of a recipient also guards their notifications, so one that comes to
 * wait for an address and the address that comes at the same time do not miss each other.
 */
@Singleton
public final class RecipientStates implements States<UserId, Recipient, NotificationInput> {

    private static final Table<Recipient> RECIPIENTS = new Table<>(
            "recipients",
            RecipientStates::read,
            fixed("user_id", "uuid", it -> it.userId().value()),
            known("name", "text", Contact.Known::name),
            known("email", "text", Contact.Known::email),
            known("contact_sequence", "bigint", Contact.Known::sequence),
            column("is_erased", "boolean", it -> it.contact() instanceof Contact.Erased));

    /** By status, not {@code deadline is not null}: the planner knows how few are open, so a look at nothing costs nothing. */
    private static final String DUE = """
            select order_id, user_id, template, serial from notifications
            where status in ('WAITING_FOR_ADDRESS', 'SENDING') and deadline <= ? order by deadline limit ?""";

    private static final String BYTES = """
            select coalesce(sum(coalesce(octet_length(items), 0) + coalesce(octet_length(details), 0)), 0) as bytes
            from notifications where\s""";

    private static final String POSTPONE = """
            update notifications set deadline = deadline + make_interval(secs => ?)
            where status = 'WAITING_FOR_ADDRESS'""";

    private static Column<Recipient> known(String name, String type, Function<Contact.Known, ?> value) {
        return column(name, type, it -> it.contact() instanceof Contact.Known known ? value.apply(known) : null);
    }

    /** Without their notifications. */
    private static Recipient read(Row row) throws SQLException {
        String name = row.text("name");
        var contact = name == null
                ? new Contact.Unknown()
                : new Contact.Known(name, row.text("email"), row.number("contact_sequence"));
        return new Recipient(
                new UserId(row.id("user_id")), row.flag("is_erased") ? new Contact.Erased() : contact, Map.of());
    }

    @Override
    public Map<UserId, Recipient> load(Connection transaction, Collection<NotificationInput> inputs)
            throws SQLException {
        var users = new HashSet<UUID>();
        var news = new HashSet<UserId>();
        var notifications = new HashSet<NotificationId>();
        var wholeOrders = new HashSet<OrderId>();
        for (var input : inputs) {
            users.add(input.userId().value());
            switch (input) {
                case UserNews user -> news.add(user.userId());
                case AboutOrder order when order.touchesAll() -> wholeOrders.add(order.orderId());
                case AboutOrder order -> order.touches().forEach(notifications::add);
            }
        }
        var locked = RECIPIENTS.deferLock(transaction, users);
        var found = new ArrayList<>(NotificationRows.load(transaction, notifications, news));
        for (OrderId order : wholeOrders) {
            found.addAll(NotificationRows.TABLE.select(
                    transaction,
                    NotificationRows.OF_ORDER,
                    NotificationRows.range(order).toArray()));
        }
        var recipients = locked.get().stream().collect(toMap(Recipient::userId, it -> it));
        // A notification of somebody who is not asked for belongs to an order with two users; saving it will be
        // refused.
        found.stream()
                .collect(groupingBy(it -> it.notice().userId(), toMap(Notification::id, it -> it, (it, same) -> it)))
                .forEach((user, theirs) -> recipients.computeIfPresent(
                        user, (id, it) -> new Recipient(id, it.contact(), Map.copyOf(theirs))));
        return recipients;
    }

    @Override
    public long bytes(Connection transaction, Collection<NotificationInput> inputs) throws SQLException {
        var stored = new HashSet<UUID>();
        var wholeOrders = new HashSet<OrderId>();
        long bytes = 0;
        for (var input : inputs) {
            if (input instanceof OrderConfirmed it) {
                bytes += it.details().bytes(it.items());
            } else if (input instanceof Shipped it) {
                bytes += it.details().bytes(List.of());
            }
            if (input instanceof AboutOrder it && it.touchesAll()) {
                wholeOrders.add(it.orderId());
            } else if (input instanceof AboutOrder it) {
                it.touches().forEach(id -> stored.add(id.value()));
            }
        }
        for (OrderId order : wholeOrders) {
            bytes += bytes(
                    transaction,
                    NotificationRows.OF_ORDER,
                    NotificationRows.range(order).toArray());
        }
        return bytes + bytes(transaction, "notification_id = any(?)", Sql.ids(stored));
    }

    private static long bytes(Connection transaction, String condition, Object... values) throws SQLException {
        return Sql.select(transaction, BYTES + condition, row -> row.number("bytes"), values)
                .getFirst();
    }

    @Override
    public void save(Connection transaction, Collection<Change<Recipient>> changes) throws SQLException {
        var recipients = new ArrayList<Change<Recipient>>();
        var notifications = new ArrayList<Change<Notification>>();
        for (var change : changes) {
            var before = change.before();
            if (before == null || !before.contact().equals(change.after().contact())) {
                recipients.add(change);
            }
            var touched = change.after().notifications().values().stream()
                    .map(it -> new Change<>(
                            before == null ? null : before.notifications().get(it.id()), it))
                    .filter(it -> !it.after().equals(it.before()))
                    .toList();
            // If a batch changes several of a user's notifications, its trace context cannot be assigned to one of
            // them. Their retries, and their attempts after a crash, then start new traces.
            String step = touched.size() == 1 ? change.step() : null;
            touched.forEach(it -> notifications.add(new Change<>(it.before(), it.after(), step)));
        }
        RECIPIENTS.save(transaction, recipients);
        NotificationRows.TABLE.save(transaction, notifications);
    }

    @Override
    public boolean isPipelined() {
        return true;
    }

    @Override
    public boolean hasDeadlineBefore(Recipient recipient, Instant time) {
        return recipient.notifications().values().stream()
                .map(NotificationRows::deadline)
                .anyMatch(it -> it != null && it.isBefore(time));
    }

    @Override
    public List<NotificationInput> due(Connection connection, Instant now, int limit) throws SQLException {
        return Sql.select(
                connection,
                DUE,
                row -> new DeadlinePassed(
                        new OrderId(row.id("order_id")), new UserId(row.id("user_id")), NotificationRows.topic(row)),
                now,
                limit);
    }

    @Override
    public Map<NotificationInput, String> steps(Connection connection, Collection<NotificationInput> due)
            throws SQLException {
        var ids = new HashMap<UUID, NotificationInput>();
        for (var input : due) {
            if (input instanceof DeadlinePassed deadline) {
                ids.put(Notice.id(deadline.orderId(), deadline.topic()).value(), deadline);
            }
        }
        return NotificationRows.TABLE.steps(connection, ids.keySet()).entrySet().stream()
                .collect(toMap(step -> ids.get(step.getKey()), Map.Entry::getValue));
    }

    /** Addresses may wait in the broker as well; a mail that is tried again gives nothing up and is not moved. */
    @Override
    public void postpone(Connection transaction, Duration by) throws SQLException {
        Sql.update(transaction, POSTPONE, by.toMillis() / 1000.0);
    }
}
