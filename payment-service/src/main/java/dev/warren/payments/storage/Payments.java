package dev.warren.payments.storage;

import dev.warren.events.PaymentHolds;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.joda.money.Money;

/** The payments as people read them, newest first. Every method blocks on the database; thread-safe. */
@Singleton
public final class Payments {

    private static final String BY_ID = "payment_id = ?";

    private static final String BY_ORDER = "order_id = ? and payment_id is not null";

    private static final String PAGE = "payment_id < ? order by payment_id desc limit ?";

    private static final String STUCK = "status in ('REFUND_FAILED', 'UNRESOLVED') order by payment_id limit ?";

    private static final String NEEDS_SOMEBODY =
            "(status in ('REFUND_FAILED', 'UNRESOLVED') or status = 'DISPUTED' and deadline is not null) and ";
    private static final String OPEN =
            "payment_id is not null and status not in ('CAPTURED', 'REFUNDED', 'DECLINED') order by payment_id desc limit ?";
    private static final UUID ABOVE_ALL = new UUID(-1, -1);

    private final DataSource database;

    public Payments(DataSource database) {
        this.database = database;
    }

    /** @param owner whose it must be; empty for anybody's */
    public Optional<PaymentSummary> find(UUID paymentId, Optional<UUID> owner) throws SQLException {
        return query(owner, BY_ID, paymentId).stream().findFirst();
    }

    /** @return empty if the order never asked for a payment, or is not the owner's */
    public Optional<PaymentSummary> ofOrder(UUID orderId, Optional<UUID> owner) throws SQLException {
        return query(owner, BY_ORDER, orderId).stream().findFirst();
    }

    /** Returns the payments that these orders have, if they are the owner's. */
    public List<PaymentSummary> ofOrders(List<UUID> orderIds, Optional<UUID> owner) throws SQLException {
        return query(owner, "order_id = any(?) and payment_id is not null", Sql.ids(orderIds));
    }

    /** Returns the ids of the user's orders whose payment, refund or dispute is not finished. */
    public List<UUID> openOrders(UUID user, int limit) throws SQLException {
        return query(Optional.of(user), OPEN, limit).stream()
                .map(PaymentSummary::orderId)
                .toList();
    }

    /**
     * Returns those of the orders whose payment is disputed, or of whose payment nothing remains. The money of a failed
     * refund does not remain, because the shop still owes it.
     */
    public PaymentHolds.Found holds(List<UUID> orderIds) throws SQLException {
        var refunded = new ArrayList<UUID>();
        var disputed = new ArrayList<UUID>();
        for (PaymentSummary payment : ofOrders(orderIds, Optional.empty())) {
            Returns returns = payment.returns();
            Money kept = returns.left(payment.amount())
                    .minus(returns.refunds(RefundStatus.FAILED).stream()
                            .map(Refund::amount)
                            .toList());
            if (returns.hasOpenDispute()) {
                disputed.add(payment.orderId());
            } else if (!kept.isPositive()) {
                (returns.chargedBack(payment.amount()).isPositive() ? disputed : refunded).add(payment.orderId());
            }
        }
        return new PaymentHolds.Found(refunded, disputed);
    }

    /** @param below the last id of the page before, if any */
    public List<PaymentSummary> page(Optional<UUID> owner, Optional<UUID> below, int limit) throws SQLException {
        return query(owner, PAGE, below.orElse(ABOVE_ALL), limit);
    }

    /** A page of those that are stuck or disputed. */
    public List<PaymentSummary> needingSomebody(Optional<UUID> owner, Optional<UUID> below, int limit)
            throws SQLException {
        return query(owner, NEEDS_SOMEBODY + PAGE, below.orElse(ABOVE_ALL), limit);
    }

    /** By what the provider calls its capture, or the refund of its cancellation. */
    public Optional<PaymentSummary> withReference(String reference) throws SQLException {
        return query(Optional.empty(), "capture_reference = ? or refund_reference = ?", reference, reference).stream()
                .findFirst();
    }

    /** Payments that only somebody can bring to an end, oldest first. */
    public List<PaymentSummary> stuck(int limit) throws SQLException {
        return query(Optional.empty(), STUCK, limit);
    }

    private List<PaymentSummary> query(Optional<UUID> owner, String conditions, Object... parameters)
            throws SQLException {
        var all = new ArrayList<>(List.of(parameters));
        owner.ifPresent(all::addFirst);
        return PaymentRows.TABLE
                .select(database, (owner.isPresent() ? "user_id = ? and " : "") + conditions, all.toArray())
                .stream()
                .map(PaymentSummary::of)
                .toList();
    }
}
