package dev.warren.system.restore;

import static dev.warren.system.restore.AfterRestore.ORDERS;

import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentStep;
import dev.warren.events.ShopEvents;
import dev.warren.system.replay.StoredMessage;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Decides which messages a restore has made wrong.
 *
 * @param restored the names of the restored services
 */
record LostWork(Instant restoredTo, Set<String> restored, ServiceDatabase orders) {

    /** The shortest retention of an order's timeline. */
    private static final Duration TIMELINE = Duration.ofDays(1);

    /** What payment-service does not publish again when an order repeats its request. */
    private static final Set<String> PAYMENT_NEWS = ShopEvents.versionsOf(
            PaymentStep.ActionRequired.class,
            PaymentStep.PaymentSettling.class,
            PaymentEvent.PaymentChargedBack.class,
            PaymentStep.RefundSucceeded.class,
            PaymentStep.RefundFailed.class,
            PaymentStep.RefundCancelled.class,
            PaymentStep.PaymentDisputed.class,
            PaymentStep.DisputeClosed.class);

    boolean includes(StoredMessage message, String queue) throws SQLException {
        boolean isForRestoredOrders = restored.contains(ORDERS) && queue.startsWith(ORDERS + ".");
        return isUndone(message) || (isForRestoredOrders && !isNewsOfPayment(message));
    }

    private boolean isUndone(StoredMessage message) throws SQLException {
        String publisher = String.valueOf(message.properties().getAppId());
        Instant at = message.at().orElse(null);
        if (at == null || !restored.contains(publisher)) {
            return false;
        }
        // An event's time precedes its commit, and the operator's time can be inexact. A payment request needs proof.
        if (publisher.equals(ORDERS) && at.isAfter(restoredTo.minus(TIMELINE))) {
            Optional<UUID> order = order(message);
            Optional<UUID> event = id(message);
            return order.isEmpty()
                    || event.isEmpty()
                    || !orders.exists(
                            "select from order_events where order_id = ? and event_id = ?", order.get(), event.get());
        }
        return at.isAfter(restoredTo);
    }

    /** An answer may belong to a lost request. The order repeats the request that it has, and gets a new answer. */
    private boolean isNewsOfPayment(StoredMessage message) throws SQLException {
        Optional<UUID> order = order(message);
        return PAYMENT_NEWS.contains(message.type())
                && order.isPresent()
                && orders.exists("select from orders where id = ? and status <> 'PLACED'", order.get());
    }

    private static Optional<UUID> order(StoredMessage message) {
        return uuid(message.attribute("correlationid"));
    }

    static Optional<UUID> subject(StoredMessage message) {
        return uuid(message.attribute("subject"));
    }

    static Optional<UUID> id(StoredMessage message) {
        return uuid(message.attribute("id"));
    }

    private static Optional<UUID> uuid(Optional<String> text) {
        return text.filter(it -> it.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
                .map(UUID::fromString);
    }
}
