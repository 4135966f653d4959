package dev.warren.payments.ledger;

import dev.warren.events.OrderTaxes;
import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.messaging.UnavailableException;
import dev.warren.messaging.database.Sql;
import dev.warren.payments.ledger.SnapshotQueue.Queued;
import dev.warren.payments.provider.OutcomeUnknownException;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Books what has happened to the payments. Several threads and instances can do so at once, and each snapshot is still
 * booked once. It holds no connection while it waits for another system. Thread-safe.
 */
@Singleton
public final class Bookkeeper {

    private final DataSource database;
    private final Taxes taxes;
    private final @Nullable LostEntries lostEntries;
    private final SnapshotQueue queue;
    private final OpeningCopy copy;

    /** It shrinks while the orders have too many rates and returns for one reply. */
    private volatile int batchSize = OrderTaxes.MOST_ORDERS;

    /** @param lostEntries null if the provider has no history */
    Bookkeeper(DataSource database, Taxes taxes, @Nullable LostEntries lostEntries) {
        this.database = database;
        this.taxes = taxes;
        this.lostEntries = lostEntries;
        this.queue = new SnapshotQueue(database);
        this.copy = new OpeningCopy(database);
    }

    /**
     * Books every movement since a time that was committed before this call. Blocks. If it is cut short, the next call
     * continues its work.
     *
     * @param limit it begins no further batch after this time, except the first
     * @return whether it has finished
     * @throws UnavailableException if order-service does not reply, or after a restore the provider
     */
    public boolean catchUp(Instant since, Duration limit) throws SQLException {
        var deadline = new Deadline(limit);
        try {
            if (lostEntries != null) {
                lostEntries.readLostPeriods();
            }
            // The queue is emptied before each step, so that a current export never waits behind the whole copy.
            while (!copy.hasReached(since)) {
                if (!emptyQueue(deadline) || deadline.hasPassed()) {
                    return false;
                }
                copy.step();
                deadline.hasProgressed = true;
            }
            return emptyQueue(deadline) && bookLostPayments(deadline);
        } catch (OutcomeUnknownException e) {
            throw new UnavailableException(
                    "the provider did not report what a restore lost: " + e.getMessage(), Duration.ofSeconds(5), e);
        }
    }

    private boolean emptyQueue(Deadline deadline) throws SQLException {
        long newest = queue.newest();
        while (newest > 0) {
            List<Queued> batch = queue.oldest(newest, batchSize);
            if (batch.isEmpty()) {
                break;
            }
            if (deadline.hasPassed()) {
                return false;
            }
            book(batch);
            deadline.hasProgressed = true;
        }
        return true;
    }

    private void book(List<Queued> batch) throws SQLException {
        List<UUID> orderIds = batch.stream().map(Queued::orderId).distinct().toList();
        Optional<List<OfOrder>> orders = taxes.of(orderIds);
        if (orders.isEmpty()) {
            batchSize = batch.size() / 2;
            return;
        }
        int size = batchSize;
        batchSize = Math.min(size + 1 + size / 4, OrderTaxes.MOST_ORDERS);
        Sql.transact(database, transaction -> {
            Ledger.lock(transaction);
            Posting.post(transaction, SnapshotQueue.take(transaction, batch), orders.get());
            return true;
        });
    }

    private boolean bookLostPayments(Deadline deadline) throws SQLException {
        while (lostEntries != null && lostEntries.bookNext()) {
            if (deadline.hasPassed()) {
                return false;
            }
            deadline.hasProgressed = true;
        }
        return true;
    }

    /** It cannot pass before the first batch, so that a slow machine still makes progress. */
    private static final class Deadline {

        private final long endNanos;
        private boolean hasProgressed;

        Deadline(Duration limit) {
            endNanos = System.nanoTime() + limit.toNanos();
        }

        boolean hasPassed() {
            return Thread.currentThread().isInterrupted() || (hasProgressed && System.nanoTime() - endNanos >= 0);
        }
    }
}
