package dev.warren.system.restore;

import dev.warren.internal.amqp.Connections;
import dev.warren.internal.amqp.Definitions;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.recovery.MarkerQueue;
import dev.warren.local.errors.LocalException;
import dev.warren.local.management.ManagementApi.QueueView;
import dev.warren.local.management.ManagementException;
import dev.warren.payments.provider.OrderTimes;
import dev.warren.system.topology.SavedListeners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Prepares restored databases and the broker for the start of the services. It checks everything before its first
 * change, and can be repeated until a service has started. For one run.
 *
 * <p>It dismisses only the gaps of restored services. An added service that the backup lacks can therefore hold its
 * work until an operator runs {@code gaps dismiss}.
 */
public final class AfterRestore {

    static final String ORDERS = "order-service";
    static final String NOTIFICATIONS = "notification-service";
    private static final String PAYMENTS = "payment-service";

    /** Allows for clocks, and for the time of a backup that was noted by hand. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private final RestoredShop shop;
    private final Instant restoredTo;
    private final Consumer<String> report;
    private final Map<String, ServiceDatabase> databases = new TreeMap<>();
    private final Map<String, ServiceDatabase> restored = new TreeMap<>();

    /** @param report receives a sentence for each step */
    public AfterRestore(RestoredShop shop, Instant restoredTo, Consumer<String> report) {
        this.shop = shop;
        this.restoredTo = restoredTo;
        this.report = report;
    }

    /**
     * @param only the services whose databases were restored; empty for all
     * @throws LocalException {@code STILL_RUNNING}, {@code BAD_OPTION}, {@code NOT_RESTORED}, {@code NOT_REACHED} or
     *     {@code BACKUP_UNREADABLE} before any change
     */
    public void run(Set<String> only) throws IOException, SQLException, InterruptedException, TimeoutException {
        try {
            connect(only);
            List<String> allQueues = queuesOfBroker();
            try (var broker = Connections.open(shop.broker(), "after-restore")) {
                var queues = new EventQueues(broker.createChannel(), allQueues);
                requireStopped(queues);
                requireRestored();
                // A broker that the services have used has the listeners as they are now, not as they were.
                if (!allQueues.contains(MarkerQueue.name(ORDERS))) {
                    recreateListeners();
                }
                record(repairQueues(queues, allQueues.contains(Definitions.JOURNAL)));
                // Last, because a dismissal also ends the period from which events are delivered.
                dismissGaps(queues, allQueues);
            }
        } finally {
            for (ServiceDatabase database : databases.values()) {
                database.connection().close();
            }
        }
    }

    private void connect(Set<String> only) throws SQLException {
        if (!shop.databases().keySet().containsAll(only)) {
            throw new LocalException(
                    "BAD_OPTION",
                    "--only must name services that have a database (%s), but was %s"
                            .formatted(names(shop.databases().keySet()), names(only)));
        }
        for (var it : shop.databases().entrySet()) {
            ServiceDatabase database;
            try {
                database = new ServiceDatabase(it.getKey(), it.getValue().connect());
            } catch (SQLException e) {
                throw new LocalException(
                        "NOT_REACHED",
                        "cannot connect to the database of %s: %s".formatted(it.getKey(), Failures.reason(e)),
                        e);
            }
            databases.put(it.getKey(), database);
            database.prepare();
            if (only.isEmpty() || only.contains(it.getKey())) {
                restored.put(it.getKey(), database);
            }
        }
    }

    private List<String> queuesOfBroker() {
        String vhost = shop.broker().getVirtualHost();
        try {
            List<String> queues =
                    shop.admin().queues(vhost).stream().map(QueueView::name).toList();
            if (queues.contains(ORDERS + ".events")) {
                return queues;
            }
        } catch (ManagementException e) {
            if (e.status() != 404) {
                throw new LocalException("NOT_REACHED", "cannot read the broker's queues: " + e.getMessage(), e);
            }
        }
        throw new LocalException(
                "NOT_REACHED",
                ("the virtual host %s lacks the shop's queues. Import the broker's definitions first, which the"
                                + " container or Job named setup does, or ./warren topology --import.")
                        .formatted(vhost));
    }

    /** A service that is paused, or still starting, has only its database connections. */
    private void requireStopped(EventQueues queues) throws IOException, SQLException {
        var running = new TreeMap<String, String>();
        for (ServiceDatabase database : databases.values()) {
            database.users().forEach(it -> running.put(database.service(), "the role %s is connected".formatted(it)));
        }
        queues.consumed().forEach(it -> running.put(EventQueues.serviceOf(it), it + " has a consumer"));
        if (!running.isEmpty()) {
            List<String> evidence = running.entrySet().stream()
                    .map(it -> "%s (%s)".formatted(it.getKey(), it.getValue()))
                    .toList();
            throw new LocalException(
                    "STILL_RUNNING",
                    "stop %s, and repeat this command. Nothing was changed.".formatted(String.join(", ", evidence)));
        }
    }

    /** On data that is not from that moment, the steps would remove valid messages and hide a real gap. */
    private void requireRestored() throws SQLException {
        for (ServiceDatabase database : List.of(database(ORDERS), database(PAYMENTS))) {
            if (!database.has("inbox")) {
                throw new LocalException(
                        "NOT_RESTORED",
                        "the database of %s is empty. Put the backup in place first.".formatted(database.service()));
            }
        }
        if (restoredTo.isAfter(database(ORDERS).now().plus(TOLERANCE))) {
            throw new LocalException("BAD_OPTION", "--restored-to must be in the past but was " + restoredTo);
        }
        for (ServiceDatabase database : restored.values()) {
            Instant active = database.lastActive().orElse(restoredTo);
            if (active.isAfter(restoredTo.plus(TOLERANCE))) {
                throw new LocalException(
                        "NOT_RESTORED",
                        ("the database of %s was in use until %s, so it is not the one of %s. Nothing was changed."
                                        + " Correct --restored-to, or name the restored services with --only. If the"
                                        + " service has run since the restore, restore its data again.")
                                .formatted(database.service(), active, restoredTo));
            }
        }
    }

    private void recreateListeners() throws IOException {
        Optional<Path> file = shop.listeners().filter(Files::exists);
        if (file.isEmpty()) {
            report.accept(
                    "The broker is new, and the backup has no list of listeners. If you had any, add them again.");
            return;
        }
        List<String> names = SavedListeners.recreate(shop.admin(), Files.readString(file.get()));
        if (!names.isEmpty()) {
            report.accept("Recreated these listeners with their passwords: %s.".formatted(String.join(", ", names)));
        }
    }

    /** Returns the time from which order-service must publish its events again, or null if the journal had them. */
    private @Nullable Instant repairQueues(EventQueues queues, boolean hasJournal)
            throws IOException, SQLException, InterruptedException, TimeoutException {
        var lost = new LostWork(restoredTo, restored.keySet(), database(ORDERS));
        var withInbox = new TreeMap<String, ServiceDatabase>();
        for (ServiceDatabase database : restored.values()) {
            if (database.has("inbox")) {
                withInbox.put(database.service(), database);
            }
        }
        var missed = new MissedEvents(shop, queues, lost, withInbox);
        // The waiting messages move behind the delivered ones, so that a cancellation follows its payment request.
        Map<String, Long> waiting = queues.depths();
        boolean isComplete = hasJournal && missed.deliver();
        missed.delivered()
                .forEach((queue, count) ->
                        report.accept("Delivered %s events from the journal to %s.".formatted(count, queue)));
        if (!missed.sentEmails().isEmpty()) {
            database(NOTIFICATIONS).recordSentEmails(missed.sentEmails());
            report.accept("The journal shows that %s emails were sent. They are not sent again."
                    .formatted(missed.sentEmails().size()));
        }
        for (var it : waiting.entrySet()) {
            long removed = queues.filter(it.getKey(), it.getValue(), lost);
            report.accept("Removed %s of the %s messages in %s.".formatted(removed, it.getValue(), it.getKey()));
        }
        return isComplete ? null : missed.since();
    }

    private void record(@Nullable Instant republishFrom) throws SQLException {
        ServiceDatabase orders = database(ORDERS);
        Instant restoredAt = orders.recorded(restoredTo).orElse(orders.now());
        orders.record(restoredAt, restoredTo, republishFrom);
        // This record allows refunds for the payments of the period.
        if (restored.containsKey(ORDERS) || restored.containsKey(PAYMENTS)) {
            database(PAYMENTS).record(restoredAt, restoredTo, null);
            report.accept("Recorded the restore. The lost period is from %s to %s.".formatted(restoredTo, restoredAt));
        } else {
            report.accept("Recorded the restore. No order or payment was lost.");
        }
        if (restored.containsKey(PAYMENTS)) {
            report.accept("After the repairs, export the sales again for each period that has any time from %s to %s."
                    .formatted(restoredTo.minus(OrderTimes.CLOCK_SKEW), restoredAt));
        }
        orders.allowTimeForAnswers();
        report.accept("At its start, order-service resends the requests of the waiting orders.");
        if (republishFrom != null) {
            report.accept(("The journal does not have the events since %s, so order-service also publishes its own"
                            + " again, with the same ids.")
                    .formatted(republishFrom));
        }
    }

    private void dismissGaps(EventQueues queues, List<String> allQueues) throws SQLException, IOException {
        for (ServiceDatabase database : restored.values()) {
            String marker = MarkerQueue.name(database.service());
            // Tables without a marker report a gap only if the broker has one.
            if (!database.dismissGap() && allQueues.contains(marker)) {
                queues.purge(marker);
            }
        }
        report.accept("Dismissed the gaps of %s.".formatted(names(restored.keySet())));
    }

    private ServiceDatabase database(String service) {
        return Objects.requireNonNull(databases.get(service), service);
    }

    private static String names(Set<String> services) {
        return String.join(", ", new TreeSet<>(services));
    }
}
