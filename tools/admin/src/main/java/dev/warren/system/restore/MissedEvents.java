package dev.warren.system.restore;

import static dev.warren.system.restore.AfterRestore.NOTIFICATIONS;
import static dev.warren.system.restore.AfterRestore.ORDERS;

import dev.warren.events.NotificationEvent.NotificationSent;
import dev.warren.events.ShopEvents;
import dev.warren.internal.amqp.Headers;
import dev.warren.internal.consume.SagaOrigin;
import dev.warren.internal.support.Versions;
import dev.warren.local.management.ManagementApi.BindingView;
import dev.warren.system.replay.JournalSource;
import dev.warren.system.replay.StoredMessage;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/** Delivers from the journal what the restored services had not handled yet at the restored moment. For one run. */
final class MissedEvents {

    private record Subscription(ServiceDatabase database, String queue, String bindingKey, Instant since) {}

    private final RestoredShop shop;
    private final EventQueues queues;
    private final LostWork lost;
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final SortedMap<String, Long> delivered = new TreeMap<>();
    private final Set<UUID> sentEmails = new HashSet<>();
    private final Instant since;
    private final Instant emailsSince;
    private boolean hasEarlierEvent;

    /** @param restored the databases that have an inbox, by the name of the service */
    MissedEvents(RestoredShop shop, EventQueues queues, LostWork lost, Map<String, ServiceDatabase> restored)
            throws SQLException {
        this.shop = shop;
        this.queues = queues;
        this.lost = lost;
        var backlogs = new TreeMap<String, Instant>();
        for (ServiceDatabase database : restored.values()) {
            backlogs.put(database.service(), database.backlogSince(lost.restoredTo()));
        }
        since = backlogs.values().stream().min(Comparator.naturalOrder()).orElse(lost.restoredTo());
        // A restored order can end again in another way, which its customer must learn under the same notification id.
        emailsSince = restored.containsKey(ORDERS) ? Instant.MAX : backlogs.getOrDefault(NOTIFICATIONS, Instant.MAX);
        for (BindingView binding : shop.admin().bindings(shop.broker().getVirtualHost())) {
            String queue = binding.destination();
            ServiceDatabase database = restored.get(EventQueues.serviceOf(queue));
            if (database != null
                    && queue.endsWith(".events")
                    && binding.source().endsWith(".events")) {
                Instant backlog = backlogs.getOrDefault(database.service(), since);
                subscriptions.add(new Subscription(database, queue, binding.routingKey(), backlog));
            }
        }
    }

    /** Returns the time of the earliest event that a restored service may lack. */
    Instant since() {
        return since;
    }

    /** Returns the number of delivered events by queue. */
    SortedMap<String, Long> delivered() {
        return delivered;
    }

    /** Returns the ids of the sent notifications that the delivered events could cause again. */
    Set<UUID> sentEmails() {
        return sentEmails;
    }

    /** Returns whether the journal reaches back to {@link #since}. */
    boolean deliver() throws InterruptedException, TimeoutException {
        var journal = new JournalSource(shop.broker(), since);
        journal.each(event -> {
            try {
                deliver(event);
            } catch (IOException | SQLException | TimeoutException e) {
                throw new IllegalStateException(e.getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            }
        });
        queues.awaitConfirms();
        // A new journal has dropped nothing either.
        return hasEarlierEvent
                && journal.completeSince().filter(since::isBefore).isEmpty();
    }

    private void deliver(StoredMessage event) throws IOException, SQLException, InterruptedException, TimeoutException {
        Instant at = event.at().orElse(null);
        if (at == null) {
            return;
        }
        hasEarlierEvent |= at.isBefore(lost.restoredTo());
        if (ShopEvents.isA(event.type(), NotificationSent.class) && !at.isBefore(emailsSince)) {
            LostWork.subject(event).ifPresent(sentEmails::add);
        }
        // A queue is bound to a type, and to the wildcard for its versions.
        var reached = new HashSet<String>();
        for (Subscription it : subscriptions) {
            if (Versions.matches(it.bindingKey(), event.type())
                    && reached.add(it.queue())
                    && !at.isBefore(it.since())
                    && !isHandled(event, it.database())
                    && !lost.includes(event, it.queue())) {
                queues.append(it.queue(), Headers.with(event.properties(), SagaOrigin.RECOVERED, true), event.body());
                delivered.merge(it.queue(), 1L, Long::sum);
            }
        }
    }

    /** An added service can have an inbox entry for each handler, so it skips the duplicates itself. */
    private static boolean isHandled(StoredMessage event, ServiceDatabase database) throws SQLException {
        Optional<UUID> id = LostWork.id(event);
        return id.isPresent()
                && SystemTopology.PARTICIPANTS.stream().anyMatch(it -> it.name().equals(database.service()))
                && database.hasHandled(id.get());
    }
}
