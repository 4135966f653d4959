package dev.warren.payments.storage;

import dev.warren.events.OrderId;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.provider.PaymentRecords.Listed;
import dev.warren.payments.provider.PaymentRecords.Page;
import dev.warren.payments.storage.Restores.Restore;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The provider's payments of the periods that restores lost. Every method blocks on the database; thread-safe. */
@Singleton
public final class LostPayments {

    /** By default, an idempotency key is free for a new order after this time. */
    private static final Duration CHECKOUTS_KEPT = Duration.ofDays(30);

    /** Sorted, because instances that list at the same time must lock the rows in the same order. */
    private static final String ADD = """
            insert into lost_payments (reference, order_id, checkout_hash, restored_at)
            select *, ?::timestamptz from unnest(?::text[], ?::uuid[], ?::text[]) order by 1
            on conflict (reference) do update
            set checkout_hash = excluded.checkout_hash, restored_at = excluded.restored_at""";

    private static final String FIND = """
            select reference from lost_payments
            where order_id = ? or checkout_hash = ?::text and restored_at > ? order by reference""";

    private final DataSource database;

    public LostPayments(DataSource database) {
        this.database = database;
    }

    public enum Claim {
        GRANTED,
        /** The command {@code reconcile} has claimed the payment to refund it. */
        REFUNDING,
        OF_ANOTHER_ORDER
    }

    /** Stores a page together with its cursor. */
    public void add(Restore restore, Page page) throws SQLException {
        Sql.transact(database, transaction -> {
            Sql.update(
                    transaction,
                    ADD,
                    restore.restoredAt(),
                    Sql.array("text", page.payments(), Listed::reference),
                    Sql.array("uuid", page.payments(), it -> it.orderId().value()),
                    Sql.array("text", page.payments(), Listed::checkoutHash));
            return Sql.update(
                    transaction,
                    "update restores set list_cursor = ? where restored_at = ?",
                    page.cursor(),
                    restore.restoredAt());
        });
    }

    /** Returns the references of the payments that were created for this order, or for the same checkout. */
    public List<String> find(OrderId order, @Nullable String checkoutHash, Instant now) throws SQLException {
        return Sql.select(
                database, FIND, row -> row.text("reference"), order.value(), checkoutHash, now.minus(CHECKOUTS_KEPT));
    }

    /** Reserves a payment for an order, for good. The order can repeat its claim. */
    public Claim claim(String reference, OrderId order) throws SQLException {
        return Sql.transact(database, transaction -> {
            var claims = Sql.select(
                    transaction,
                    "select adopted_by, refund_claimed_at from lost_payments where reference = ? for update",
                    row -> row.time("refund_claimed_at") != null
                            ? Claim.REFUNDING
                            : row.id("adopted_by") == null || order.value().equals(row.id("adopted_by"))
                                    ? Claim.GRANTED
                                    : Claim.OF_ANOTHER_ORDER,
                    reference);
            if (!claims.isEmpty() && claims.getFirst() != Claim.GRANTED) {
                return claims.getFirst();
            }
            // If only the orders were restored, the lost order still has its payment here.
            var owners = Sql.select(
                    transaction,
                    "select order_id from payments where capture_reference = ? and order_id <> ?",
                    row -> row.id("order_id"),
                    reference,
                    order.value());
            if (!owners.isEmpty()) {
                return Claim.OF_ANOTHER_ORDER;
            }
            Sql.update(
                    transaction,
                    "update lost_payments set adopted_by = ? where reference = ?",
                    order.value(),
                    reference);
            return Claim.GRANTED;
        });
    }
}
