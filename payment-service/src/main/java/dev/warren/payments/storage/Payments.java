package dev.warren.payments.storage;

import dev.warren.events.PaymentHolds;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.joda.money.Money;

/** The payments as people read them, newest first. Every method blocks on the database; thread-safe. */
@Singleton
public final class Payments {

    /** A trigger writes {@code captured_at}, so it is not a part of the payment's state. */
    private static final String SELECT =
            "select %s, captured_at from payments where ".formatted(PaymentRows.TABLE.names());

    private static final String BY_ID = "payment_id = ?";

    private static final String BY_ORDER = "order_id = ? and payment_id is not null";

    private static final String PAGE = "payment_id < ? order by payment_id desc limit ?";

    private static final String CAPTURED = """
            captured_at >= ? and (captured_at, payment_id) < (?, ?)
            order by captured_at desc, payment_id desc limit ?""";

    /**
     * With {@code user_id = ?}, the planner would walk through all payments in search of a large customer's. It
     * expects few rows in this range, and would read and sort them all if it knew that the limit is higher.
     */
    private static final String PAGE_OF_USER = """
            user_id >= ? and (user_id, payment_id) < (?, ?) and payment_id is not null
            order by user_id desc, payment_id desc limit (select ?)""";

    /** It has no earliest time, because that would not end the scan of the user's payments. */
    private static final String CAPTURED_OF_USER = """
            user_id >= ? and (user_id, captured_at, payment_id) < (?, ?, ?) and captured_at is not null
            order by user_id desc, captured_at desc, payment_id desc limit (select ?)""";

    private static final String STUCK = "status in ('REFUND_FAILED', 'UNRESOLVED') order by payment_id limit ?";

    /** The offset keeps the planner to the partial indexes of these few payments. */
    private static final String NEEDS_SOMEBODY = """
            order_id = any(array(
                select order_id from (
                    select order_id, payment_id, user_id from payments
                    where status in ('REFUND_FAILED', 'UNRESOLVED') or status = 'DISPUTED' and deadline is not null
                    offset 0) as few
                where user_id between ? and ? and %s))
            order by payment_id desc""".formatted(PAGE);

    private static final String OPEN = "status not in ('CAPTURED', 'REFUNDED', 'DECLINED') and " + PAGE_OF_USER;
    private static final UUID ABOVE_ALL = new UUID(-1, -1);
    private static final UUID LOWEST = new UUID(0, 0);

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
        return query(Optional.empty(), OPEN, user, user, ABOVE_ALL, limit).stream()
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
        return owner.isEmpty()
                ? query(owner, PAGE, below.orElse(ABOVE_ALL), limit)
                : query(owner, PAGE_OF_USER, owner.get(), owner.get(), below.orElse(ABOVE_ALL), limit);
    }

    /**
     * Returns a page of the payments that were captured in this range, the latest capture first.
     *
     * @param last the last payment of the previous page, if any
     */
    public List<PaymentSummary> captured(TimeRange times, Optional<UUID> owner, Optional<UUID> last, int limit)
            throws SQLException {
        Instant lastTime = last.isEmpty()
                ? null
                : find(last.get(), owner).map(PaymentSummary::capturedAt).orElse(Instant.EPOCH);
        Instant end = lastTime != null && lastTime.isBefore(times.end()) ? lastTime : times.end();
        UUID below = end.isBefore(times.end()) ? last.orElseThrow() : LOWEST;
        return owner.isEmpty()
                ? query(owner, CAPTURED, times.start(), end, below, limit)
                : query(owner, CAPTURED_OF_USER, owner.get(), owner.get(), end, below, limit).stream()
                        .filter(it -> !Objects.requireNonNull(it.capturedAt()).isBefore(times.start()))
                        .toList();
    }

    /** A page of those that are stuck or disputed. */
    public List<PaymentSummary> needingSomebody(Optional<UUID> owner, Optional<UUID> below, int limit)
            throws SQLException {
        return query(
                owner, NEEDS_SOMEBODY, owner.orElse(LOWEST), owner.orElse(ABOVE_ALL), below.orElse(ABOVE_ALL), limit);
    }

    /** By what the provider calls its capture, or the refund of its cancellation. */
    public Optional<PaymentSummary> withReference(String reference) throws SQLException {
        return query(Optional.empty(), "capture_reference = ? or refund_reference = ?", reference, reference).stream()
                .findFirst();
    }

    /**
     * Returns the order that a capture belongs to.
     *
     * @param unlessCaptured whether to return nothing if the payment's status is {@code CAPTURED}
     */
    public Optional<UUID> orderOfCapture(String reference, boolean unlessCaptured) throws SQLException {
        String sql = "select order_id from payments where capture_reference = ? and not (? and status = 'CAPTURED')";
        return Sql.select(database, sql, row -> row.id("order_id"), reference, unlessCaptured).stream()
                .findFirst();
    }

    /** Payments that only somebody can bring to an end, oldest first. */
    public List<PaymentSummary> stuck(int limit) throws SQLException {
        return query(Optional.empty(), STUCK, limit);
    }

    /** Drops the payments of others afterwards. In the query, the owner could lead the planner to all their payments. */
    private List<PaymentSummary> query(Optional<UUID> owner, String conditions, Object... parameters)
            throws SQLException {
        return Sql.select(
                        database,
                        SELECT + conditions,
                        row -> PaymentSummary.of(PaymentRows.read(row), row.time("captured_at")),
                        parameters)
                .stream()
                .filter(it -> owner.map(it.userId()::equals).orElse(true))
                .toList();
    }
}
