package dev.warren.system.reconcile;

import dev.warren.local.errors.LocalException;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.provider.stripe.StripeReader.Intent;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The databases of order-service and payment-service, which may have the schema of an earlier release. Every method
 * reads the present state, and throws a {@link LocalException} {@code DATABASE_UNREADABLE} if it cannot.
 */
public final class ShopRecords implements AutoCloseable {

    /** payment-service adopts only a payment without a claim, so this row decides between the two. */
    private static final String CLAIM = """
            insert into lost_payments as lost (reference, order_id, refund_claimed_at)
            select ?, ?, now() where not exists (select from payments where capture_reference = ?)
            on conflict (reference) do update set refund_claimed_at = coalesce(lost.refund_claimed_at, now())
            where lost.adopted_by is null
            returning reference""";

    /**
     * What the shop has for one PaymentIntent.
     *
     * @param orderId the order that the intent pays for, which differs from its metadata if another order adopted it;
     *     null for a payment of another system
     * @param payment the payment of that order, which may have another reference or none
     */
    record Match(
            @Nullable UUID orderId,
            @Nullable StoredOrder order,
            @Nullable StoredPayment payment) {}

    private final Connection orders;
    private final Connection payments;

    public ShopRecords(DataSource orders, DataSource payments) {
        try {
            this.payments = payments.getConnection();
            try {
                this.orders = orders.getConnection();
            } catch (SQLException e) {
                this.payments.close();
                throw e;
            }
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }

    /** Returns the recorded restores, the latest last. */
    public List<Restore> restores() {
        return hasTable("restores")
                ? select(
                        payments,
                        "select restored_to, restored_at from restores order by restored_at",
                        row -> new Restore(row.time("restored_to"), row.time("restored_at")))
                : List.of();
    }

    public boolean hasStripePayments() {
        return exists(payments, "select 1 from payments where starts_with(capture_reference, 'pi_') limit 1");
    }

    /** Returns when the order was placed that has this many newer ones; empty if there are not so many. */
    public Optional<Instant> timeOfOrder(int newer) {
        return select(
                        orders,
                        "select placed_at from orders order by id desc offset ? limit 1",
                        row -> row.time("placed_at"),
                        newer)
                .stream()
                .findFirst();
    }

    public boolean hasOrdersBefore(Instant time) {
        return exists(orders, "select 1 from orders where id < ? limit 1", firstIdAt(time));
    }

    /** An order's ID is a UUIDv7, so a range of the primary key selects the orders of a period. */
    static UUID firstIdAt(Instant time) {
        return new UUID(Math.clamp(time.toEpochMilli(), 0, (1L << 48) - 1) << 16, 0);
    }

    /** Returns the newest confirmed orders with a price whose ID is at least {@code from} and below {@code before}. */
    List<StoredOrder> confirmed(UUID from, UUID before, int limit) {
        return select(
                orders,
                StoredOrder.SELECT
                        + "where status = 'CONFIRMED' and total_minor > 0 and id >= ? and id < ? order by id desc limit ?",
                StoredOrder::read,
                from,
                before,
                limit);
    }

    Map<UUID, StoredPayment> paymentsOf(Collection<UUID> ids) {
        return select(payments, StoredPayment.SELECT + "where order_id = any(?)", StoredPayment::read, Sql.ids(ids))
                .stream()
                .collect(Collectors.toMap(StoredPayment::order, Function.identity()));
    }

    /** Returns a function that has the match of each of these intents. */
    Function<Intent, Match> match(Collection<Intent> intents) {
        var references = Sql.array("text", intents, Intent::id);
        var owners = new HashMap<String, UUID>();
        intents.stream().filter(it -> it.order() != null).forEach(it -> owners.put(it.id(), it.order()));
        Sql.Reader<Map.Entry<String, UUID>> owner = row -> Map.entry(row.text("reference"), row.id("owner"));
        if (hasTable("lost_payments")) {
            select(payments, """
                    select reference, adopted_by as owner from lost_payments
                    where reference = any(?) and adopted_by is not null""", owner, references).forEach(it -> owners.put(it.getKey(), it.getValue()));
        }
        select(payments, """
                select capture_reference as reference, order_id as owner from payments
                where capture_reference = any(?)""", owner, references).forEach(it -> owners.put(it.getKey(), it.getValue()));
        // Orders first: an order is confirmed after its payment, so the payment that is read is never the older state.
        Map<UUID, StoredOrder> ordersById =
                select(orders, StoredOrder.SELECT + "where id = any(?)", StoredOrder::read, Sql.ids(owners.values()))
                        .stream()
                        .collect(Collectors.toMap(StoredOrder::id, Function.identity()));
        Map<UUID, StoredPayment> paymentsByOrder = paymentsOf(owners.values());
        return intent -> {
            UUID id = owners.get(intent.id());
            return new Match(id, ordersById.get(id), paymentsByOrder.get(id));
        };
    }

    /** Returns false until payment-service of this release has started on the database. */
    public boolean canClaim() {
        return hasTable("lost_payments");
    }

    /** Reserves a lost payment for a refund, for good. Returns false if an order has adopted it. */
    boolean claim(String reference, UUID order) {
        return exists(payments, CLAIM, reference, order, reference);
    }

    private boolean hasTable(String name) {
        return exists(payments, "select 1 where to_regclass(?) is not null", name);
    }

    private static boolean exists(Connection database, String sql, Object... values) {
        return !select(database, sql, row -> true, values).isEmpty();
    }

    private static <T> List<T> select(Connection database, String sql, Sql.Reader<T> reader, Object... values) {
        try {
            return Sql.select(database, sql, reader, values);
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }

    private static LocalException unreadable(SQLException e) {
        return new LocalException(
                "DATABASE_UNREADABLE", "the databases of orders and payments cannot be read: " + e.getMessage(), e);
    }

    @Override
    public void close() {
        try (payments) {
            orders.close();
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }
}
