package dev.warren.payments.ledger;

import static java.util.stream.Collectors.toMap;

import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** Adds the entries for some snapshots to the ledger, in one transaction that holds {@link Ledger#lock}. */
final class Posting {

    private static final String LOST_ORDERS = "select reference, order_id from lost_payments where reference = any(?)";

    private static final String LOST_MOVEMENTS = "select * from lost_movements where reference = any(?)";

    private record LostMovement(String reference, boolean isReversal, Instant movedAt, Instant restoredAt) {}

    private final Map<UUID, List<Entry>> booked = new HashMap<>();
    private final List<Entry> added = new ArrayList<>();

    private Posting() {}

    /**
     * @param snapshots those of one payment oldest first
     * @param orders those that order-service knows
     */
    static void post(Connection transaction, List<Snapshot> snapshots, List<OfOrder> orders) throws SQLException {
        Map<UUID, OfOrder> taxes = orders.stream().collect(toMap(OfOrder::orderId, it -> it));
        Map<String, UUID> lostOrders = Sql.select(
                        transaction,
                        LOST_ORDERS,
                        row -> Map.entry(row.text("reference"), row.id("order_id")),
                        Sql.array("text", snapshots, it -> it.account().captureReference()))
                .stream()
                .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
        var orderIds = new HashSet<>(lostOrders.values());
        snapshots.forEach(it -> orderIds.add(it.account().orderId()));

        var posting = new Posting();
        List<Entry> earlier = Ledger.of(transaction, orderIds);
        earlier.forEach(it -> posting.entriesOf(it.account().orderId()).add(it));
        for (Snapshot snapshot : snapshots) {
            Account account = snapshot.account();
            UUID lostOrder = lostOrders.get(account.captureReference());
            Instant changedAt = snapshot.changedAt();
            if (changedAt != null && lostOrder != null && !lostOrder.equals(account.orderId())) {
                posting.add(Booking.release(posting.entriesOf(lostOrder), account.captureReference(), changedAt));
            }
            posting.add(Booking.of(posting.entriesOf(account.orderId()), snapshot, taxes.get(account.orderId())));
        }
        Ledger.add(transaction, withLostTimes(transaction, earlier, posting.added));
    }

    private List<Entry> entriesOf(UUID orderId) {
        return booked.computeIfAbsent(orderId, _ -> new ArrayList<>());
    }

    private void add(List<Entry> entries) {
        entries.forEach(it -> entriesOf(it.account().orderId()).add(it));
        added.addAll(entries);
    }

    /** Gives each entry that a restore had lost the time at which the provider moved its money. */
    private static List<Entry> withLostTimes(Connection transaction, List<Entry> earlier, List<Entry> added)
            throws SQLException {
        List<LostMovement> lost = Sql.select(
                transaction,
                LOST_MOVEMENTS,
                row -> new LostMovement(
                        row.text("reference"), row.flag("is_reversal"), row.time("moved_at"), row.time("restored_at")),
                Sql.array("text", added, Entry::providerReference));
        var dated = new ArrayList<Entry>();
        for (Entry entry : added) {
            dated.add(lost.stream()
                    .filter(it -> returns(it, entry, Stream.concat(earlier.stream(), dated.stream())))
                    .map(it -> entry.at(it.movedAt()))
                    .findFirst()
                    .orElse(entry));
        }
        return dated;
    }

    /** Only the first entry of a kind can be the lost one, and a reversal never precedes what it reverses. */
    private static boolean returns(LostMovement lost, Entry entry, Stream<Entry> earlier) {
        return lost.reference().equals(entry.providerReference())
                && lost.isReversal() == entry.isReversal()
                && entry.type() != Movement.Type.REPAYMENT
                && isAfter(entry, lost.restoredAt())
                && earlier.filter(it -> lost.reference().equals(it.providerReference()))
                        .noneMatch(it -> it.isReversal() == lost.isReversal() || isAfter(it, lost.restoredAt()));
    }

    private static boolean isAfter(Entry entry, Instant time) {
        return Objects.requireNonNullElse(entry.time(), Instant.EPOCH).isAfter(time);
    }
}
