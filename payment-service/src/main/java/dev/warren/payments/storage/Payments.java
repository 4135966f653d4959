package dev.warren.payments.storage;

import dev.warren.events.PaymentHolds;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.domain.Owed;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.Payment.Billed;
import dev.warren.payments.domain.PaymentHoldsReply;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.provider.PaymentProvider;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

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

    /**
     * The condition of the index {@code payments_that_may_need_an_operator}. An earlier release did not record whether
     * a payment owes money, so its rows match if they could.
     */
    private static final String MAY_NEED_OPERATOR = """
            (needs_operator or needs_operator is null and (status in ('REFUND_FAILED', 'UNRESOLVED', 'DISPUTED')
                or status <> 'REFUNDED' and details ~ '"(WITHDRAWN|CANCELLED|LOST)"'))""";

    /** The inner limit, whose value the planner cannot see, keeps it to the partial index of these few payments. */
    private static final String NEEDS_SOMEBODY = """
            order_id = any(array(
                select order_id from (
                    select order_id, payment_id, user_id from payments where %s and payment_id < ?
                    order by payment_id desc limit (select 1000000000)) as few
                where user_id between ? and ? order by payment_id desc limit ?))
            order by payment_id desc""".formatted(MAY_NEED_OPERATOR);

    private static final String MAY_BE_OPEN =
            "(status not in ('CAPTURED', 'REFUNDED', 'DECLINED') or %s) and ".formatted(MAY_NEED_OPERATOR)
                    + PAGE_OF_USER;

    private static final Set<PaymentStatus> FINISHED =
            Set.of(PaymentStatus.CAPTURED, PaymentStatus.REFUNDED, PaymentStatus.DECLINED);

    private static final UUID ABOVE_ALL = new UUID(-1, -1);
    private static final UUID LOWEST = new UUID(0, 0);

    private final DataSource database;
    private final @Nullable Mode mode;

    @Inject
    public Payments(DataSource database, PaymentProvider provider) {
        this.database = database;
        this.mode = provider.mode();
    }

    /** Reads payments as for a provider without modes. */
    public Payments(DataSource database) {
        this.database = database;
        this.mode = null;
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

    /** Returns the ids of the user's orders whose payment, refund or dispute is not finished, or is still owed. */
    public List<UUID> openOrders(UUID user, int limit) throws SQLException {
        Predicate<Payment> isOpen = it -> !FINISHED.contains(PaymentStatus.of(it)) || Owed.needsOperator(it);
        return matching(below -> read(MAY_BE_OPEN, user, user, below, limit), isOpen, ABOVE_ALL, limit).stream()
                .map(PaymentSummary::orderId)
                .toList();
    }

    public PaymentHolds.Found holds(List<UUID> orderIds) throws SQLException {
        return PaymentHoldsReply.of(PaymentRows.TABLE.select(database, "order_id = any(?)", Sql.ids(orderIds)), mode);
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

    /** Returns a page of the payments that need an operator. A live shop owes nothing for its test payments. */
    public List<PaymentSummary> needingSomebody(Optional<UUID> owner, Optional<UUID> below, int limit)
            throws SQLException {
        return matching(
                last -> read(NEEDS_SOMEBODY, last, owner.orElse(LOWEST), owner.orElse(ABOVE_ALL), limit),
                it -> Owed.needsOperator(it)
                        && !(mode == Mode.LIVE && ((Billed) it).bill().mode() == Mode.TEST),
                below.orElse(ABOVE_ALL),
                limit);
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

    private record Stored(Payment payment, @Nullable Instant capturedAt) {
        PaymentSummary summary() {
            return PaymentSummary.of(payment, capturedAt);
        }
    }

    private interface Candidates {
        List<Stored> below(UUID paymentId) throws SQLException;
    }

    /** Reads pages of {@code limit} candidates until that many match, or none are left. */
    private static List<PaymentSummary> matching(Candidates candidates, Predicate<Payment> test, UUID below, int limit)
            throws SQLException {
        var found = new ArrayList<PaymentSummary>();
        UUID last = below;
        while (true) {
            List<Stored> page = candidates.below(last);
            page.stream().filter(it -> test.test(it.payment())).forEach(it -> found.add(it.summary()));
            if (found.size() >= limit || page.size() < limit) {
                return found.stream().limit(limit).toList();
            }
            last = page.getLast().summary().id();
        }
    }

    private List<Stored> read(String conditions, Object... parameters) throws SQLException {
        return Sql.select(
                database,
                SELECT + conditions,
                row -> new Stored(PaymentRows.read(row), row.time("captured_at")),
                parameters);
    }

    /** Drops the payments of others afterwards. In the query, the owner could lead the planner to all their payments. */
    private List<PaymentSummary> query(Optional<UUID> owner, String conditions, Object... parameters)
            throws SQLException {
        return read(conditions, parameters).stream()
                .map(Stored::summary)
                .filter(it -> owner.map(it.userId()::equals).orElse(true))
                .toList();
    }
}
