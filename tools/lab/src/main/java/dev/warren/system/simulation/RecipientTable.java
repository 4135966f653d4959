package dev.warren.system.simulation;

import dev.warren.events.NotificationId;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.States;
import dev.warren.messaging.States.Change;
import dev.warren.notifications.domain.Contact;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.Notification.Sending;
import dev.warren.notifications.domain.Notification.WaitingForAddress;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.NotificationInput.AboutOrder;
import dev.warren.notifications.domain.NotificationInput.DeadlinePassed;
import dev.warren.notifications.domain.NotificationInput.UserNews;
import dev.warren.notifications.domain.Recipient;
import dev.warren.simulation.internal.MemoryDatabase;
import dev.warren.simulation.internal.Waiting;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Recipients and notifications in memory. */
final class RecipientTable implements States<UserId, Recipient, NotificationInput> {

    private final MemoryDatabase database;
    final Map<UserId, Contact> contacts = new LinkedHashMap<>();
    final Map<NotificationId, Notification> notifications = new TreeMap<>();

    private final Waiting<Notification, NotificationInput> waiting =
            new Waiting<>(notifications, RecipientTable::deadline, notification -> {
                var notice = notification.notice();
                return new DeadlinePassed(notice.orderId(), notice.userId(), notice.topic());
            });

    RecipientTable(MemoryDatabase database) {
        this.database = database;
        database.deadlines = waiting::deadlines;
    }

    @Override
    public Map<UserId, Recipient> load(Connection transaction, Collection<NotificationInput> inputs) {
        var asked = new HashMap<UserId, Map<NotificationId, Notification>>();
        for (var input : inputs) {
            var theirs = asked.computeIfAbsent(input.userId(), user -> new HashMap<>());
            switch (input) {
                case UserNews news -> addWaiting(news.userId(), theirs);
                case AboutOrder order when order.touchesAll() -> addAll(order.orderId(), theirs);
                case AboutOrder order -> {
                    for (var id : order.touches().toList()) {
                        var notification = notifications.get(id);
                        if (notification != null) {
                            theirs.put(notification.id(), notification);
                        }
                    }
                }
            }
        }
        var recipients = new HashMap<UserId, Recipient>();
        asked.forEach((user, theirs) -> {
            if (contacts.containsKey(user)) {
                recipients.put(user, new Recipient(user, contacts.get(user), Map.copyOf(theirs)));
            }
        });
        return recipients;
    }

    private void addAll(OrderId order, Map<NotificationId, Notification> theirs) {
        for (var notification : notifications.values()) {
            if (notification.notice().orderId().equals(order)) {
                theirs.put(notification.id(), notification);
            }
        }
    }

    private void addWaiting(UserId user, Map<NotificationId, Notification> theirs) {
        for (var notification : notifications.values()) {
            if (notification instanceof WaitingForAddress
                    && notification.notice().userId().equals(user)) {
                theirs.put(notification.id(), notification);
            }
        }
    }

    @Override
    public void save(Connection transaction, Collection<Change<Recipient>> changes) {
        for (var change : changes) {
            Recipient after = change.after();
            database.change(() -> {
                contacts.put(after.userId(), after.contact());
                notifications.putAll(after.notifications());
            });
        }
    }

    @Override
    public List<NotificationInput> due(Connection connection, Instant now, int limit) {
        return waiting.due(now, limit);
    }

    private static @Nullable Instant deadline(Notification notification) {
        return switch (notification) {
            case WaitingForAddress it -> it.deadline();
            case Sending it -> it.deadline();
            case Notification.Sent it -> null;
            case Notification.Failed it -> null;
            case Notification.Skipped it -> null;
        };
    }

    @Override
    public void postpone(Connection transaction, Duration by) {
        for (var notification : List.copyOf(notifications.values())) {
            if (notification instanceof WaitingForAddress it) {
                var later = new WaitingForAddress(
                        it.notice(), it.since(), it.deadline().plus(by));
                database.change(() -> notifications.put(later.id(), later));
            }
        }
    }
}
