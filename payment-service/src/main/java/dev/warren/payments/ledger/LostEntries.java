package dev.warren.payments.ledger;

import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.PaymentRecords.Progress;
import dev.warren.payments.provider.PaymentRecords.Recorded;
import dev.warren.payments.provider.ProviderHistory;
import dev.warren.payments.provider.ProviderHistory.Moved;
import dev.warren.payments.storage.Restores.Restore;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * Brings back the entries that a restore lost. It stores the provider's times of the lost period, and books the lost
 * payments that no order has adopted, also when their money moves later.
 *
 * <p>Methods block, and throw {@link OutcomeUnknownException} if the provider is unavailable. Thread-safe.
 */
@Singleton
@Requires(beans = ProviderHistory.class)
final class LostEntries {

    /** For clocks that differ, and events that are listed late. */
    private static final Duration OVERLAP = Duration.ofMinutes(30);

    private static final String UNREAD = """
            select restored_to, restored_at, listed_at from restores
            where not exists (select from ledger_restores where restored_at = restores.restored_at) order by 2""";

    private static final String ADD_TIMES = """
            insert into lost_movements (reference, is_reversal, moved_at, restored_at)
            select reference, is_reversal, min(time), ?::timestamptz
            from unnest(?::text[], ?::boolean[], ?::timestamptz[]) as moved (reference, is_reversal, time)
            group by 1, 2 order by 1, 2
            on conflict do nothing""";

    private static final String QUEUE_ALL = """
            insert into lost_payments_to_book select reference from lost_payments where restored_at = ? order by 1
            on conflict do nothing""";

    private static final String QUEUE_MOVED = """
            insert into lost_payments_to_book
            select reference from lost_payments join ledger_restores using (restored_at)
            where reference = any(?) and followed_until is not null order by 1
            on conflict do nothing""";

    private static final String NEXT = """
            select reference, order_id from (select * from lost_payments_to_book order by 1 limit 1) as next
            join lost_payments using (reference)""";

    private static final String ADOPTED =
            "select from payments where capture_reference = ? and captured_at is not null";

    private record LostPayment(String reference, UUID orderId) {}

    private final DataSource database;
    private final ProviderHistory history;
    private final PaymentProvider provider;
    private final Taxes taxes;
    private final Clock clock;

    LostEntries(DataSource database, ProviderHistory history, PaymentProvider provider, Taxes taxes, Clock clock) {
        this.database = database;
        this.history = history;
        this.provider = provider;
        this.taxes = taxes;
        this.clock = clock;
    }

    /** Reads each lost period once. Nothing may be booked before, because it could be a lost entry. */
    void readLostPeriods() throws SQLException {
        List<Restore> unread = Sql.select(
                database,
                UNREAD,
                row -> new Restore(
                        row.time("restored_to"), row.time("restored_at"), row.time("listed_at") != null, null));
        for (Restore restore : unread) {
            if (!restore.isListed()) {
                throw new OutcomeUnknownException("the payments that a restore lost are not listed yet");
            }
            read(restore);
        }
    }

    private void read(Restore restore) throws SQLException {
        var moved = new ArrayList<Moved>();
        history.list(restore.from(), restore.restoredAt(), moved::addAll);
        Instant restoredAt = restore.restoredAt();
        Sql.transact(database, transaction -> {
            Sql.update(
                    transaction,
                    ADD_TIMES,
                    restoredAt,
                    Sql.array("text", moved, Moved::reference),
                    Sql.array("boolean", moved, Moved::isReversal),
                    Sql.array("timestamptz", moved, Moved::time));
            Sql.update(transaction, QUEUE_ALL, restoredAt);
            return Sql.update(
                    transaction,
                    "insert into ledger_restores values (?, ?) on conflict do nothing",
                    restoredAt,
                    restoredAt);
        });
    }

    /** Queues the lost payments whose money has moved since the last call. No payment of the shop follows them. */
    void follow() throws SQLException {
        Instant now = clock.instant();
        List<Instant> followed = Sql.select(
                database,
                "select followed_until from ledger_restores where followed_until is not null order by 1 limit 1",
                row -> row.time("followed_until"));
        if (followed.isEmpty()) {
            return;
        }
        var references = new ArrayList<String>();
        history.list(
                followed.getFirst().minus(OVERLAP),
                now,
                page -> page.forEach(it -> references.add(it.captureReference())));
        Sql.transact(database, transaction -> {
            Sql.update(transaction, QUEUE_MOVED, Sql.array("text", references, it -> it));
            return Sql.update(
                    transaction,
                    "update ledger_restores set followed_until = ? where followed_until between ? and ?",
                    now,
                    followed.getFirst(),
                    now);
        });
    }

    /** Books one queued payment as the provider has it now. Returns false if none is queued. */
    boolean bookNext() throws SQLException {
        List<LostPayment> next =
                Sql.select(database, NEXT, row -> new LostPayment(row.text("reference"), row.id("order_id")));
        if (next.isEmpty()) {
            return false;
        }
        String reference = next.getFirst().reference();
        UUID orderId = next.getFirst().orderId();
        boolean isAdopted = !Sql.select(database, ADOPTED, _ -> true, reference).isEmpty();
        List<Snapshot> snapshots = isAdopted ? List.of() : snapshotIfPaid(reference, orderId);
        List<OfOrder> orders =
                snapshots.isEmpty() ? List.of() : taxes.of(List.of(orderId)).orElseThrow();
        return Sql.transact(database, transaction -> {
            Ledger.lock(transaction);
            if (remove(transaction, reference)
                    && Sql.select(transaction, ADOPTED, _ -> true, reference).isEmpty()) {
                Posting.post(transaction, snapshots, orders);
            }
            return true;
        });
    }

    private List<Snapshot> snapshotIfPaid(String reference, UUID orderId) {
        Recorded payment = provider.records().orElseThrow().read(reference);
        if (payment.progress() != Progress.PAID) {
            return List.of();
        }
        var account = new Account(orderId, null, reference, provider.mode());
        return List.of(new Snapshot(account, payment.amount(), clock.instant(), provider.look(reference)));
    }

    private static boolean remove(Connection transaction, String reference) throws SQLException {
        return Sql.update(transaction, "delete from lost_payments_to_book where reference = ?", reference) > 0;
    }
}
