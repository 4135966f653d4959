package dev.warren.payments.ledger;

import dev.warren.events.OrderTaxes.OfOrder;
import dev.warren.payments.domain.ReturnKey;
import dev.warren.payments.ledger.Movement.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the entries that bring the ledger of one order up to a state of its payment. It does no I/O. */
public final class Booking {

    private final List<Entry> entries;
    private final int known;
    private final String captureReference;

    private Booking(List<Entry> booked, String captureReference) {
        this.entries = new ArrayList<>(booked);
        this.known = booked.size();
        this.captureReference = captureReference;
    }

    /**
     * Returns the new entries. They have the time of the snapshot, except those of an opening state, which repeat what
     * the export showed before the ledger existed.
     *
     * @param booked all entries of the order, oldest first
     * @param order null if order-service does not know the order
     */
    public static List<Entry> of(List<Entry> booked, Snapshot snapshot, @Nullable OfOrder order) {
        var booking = new Booking(booked, snapshot.account().captureReference());
        Instant changedAt = snapshot.changedAt();
        if (changedAt != null) {
            booking.follow(snapshot, changedAt, order);
        } else if (booked.isEmpty()) {
            booking.open(snapshot, order);
        }
        return booking.added();
    }

    /** Returns the reversals that take a payment off the order, because another order has adopted it. */
    static List<Entry> release(List<Entry> booked, String captureReference, Instant now) {
        var booking = new Booking(booked, captureReference);
        booking.standing().reversed().forEach(it -> booking.reverse(it, now, "REVERSED"));
        return booking.added();
    }

    /** A refund that was only requested had no line, but already reduced what later ones could take at each rate. */
    private void open(Snapshot snapshot, @Nullable OfOrder order) {
        Entry sale = addSale(snapshot, snapshot.sale().time(), order);
        var split = new TaxSplit(sale.parts());
        for (Movement it : snapshot.outflows()) {
            if (it.hasMovedMoney()) {
                addOutflow(sale, it, it.time().equals(Instant.EPOCH) ? null : it.time(), split, snapshot, order);
            } else if (it.status().equals("ASKED")) {
                split.take(it.amount(), worth(returnsPaidBy(it, snapshot), order));
            }
        }
    }

    private void follow(Snapshot snapshot, Instant now, @Nullable OfOrder order) {
        Entry sale = standing().isEmpty() ? addSale(snapshot, now, order) : sale();
        for (Entry entry : standing()) {
            causeOfReversal(entry, snapshot).ifPresent(cause -> reverse(entry, now, cause));
        }
        for (Movement it : snapshot.outflows()) {
            if (it.hasMovedMoney() && !isBooked(it)) {
                addOutflow(sale, it, now, split(), snapshot, order);
            }
        }
    }

    /** A repayment stands even if the provider pays the refund after all, because the customer then got both. */
    private static Optional<String> causeOfReversal(Entry entry, Snapshot snapshot) {
        Stream<Movement> same =
                snapshot.outflows().stream().filter(it -> it.key().equals(entry.key()));
        return switch (entry.type()) {
            case SALE, REPAYMENT -> Optional.empty();
            case REFUND ->
                same.filter(it -> it.type() == Type.REPAYMENT || !it.hasMovedMoney())
                        .map(it -> it.status().equals("CANCELLED") ? "CANCELLED" : "FAILED")
                        .findFirst();
            case CHARGEBACK ->
                same.anyMatch(it -> it.amount().equals(entry.gross())) ? Optional.empty() : Optional.of("REVERSED");
        };
    }

    /** A bank can reverse a chargeback and take the money again, but a refund that failed never succeeds. */
    private boolean isBooked(Movement movement) {
        return (movement.type() == Type.CHARGEBACK ? standing() : sinceSale())
                .stream()
                        .anyMatch(it -> it.type() == movement.type() && it.key().equals(movement.key()));
    }

    private Entry addSale(Snapshot snapshot, Instant time, @Nullable OfOrder order) {
        Movement sale = snapshot.sale();
        entries.add(new Entry(
                snapshot.account(),
                entries.size() + 1,
                order == null ? null : order.reference(),
                order == null ? null : order.deliveryCountry(),
                Type.SALE,
                null,
                time,
                sale.id(),
                sale.key(),
                sale.status(),
                sale.providerReference(),
                null,
                TaxSplit.ofSale(sale.amount(), order),
                List.of()));
        return entries.getLast();
    }

    /** It has the sale's mode, so that the export has either all entries of a payment or none. */
    private void addOutflow(
            Entry sale,
            Movement outflow,
            @Nullable Instant time,
            TaxSplit split,
            Snapshot snapshot,
            @Nullable OfOrder order) {
        Account account = snapshot.account();
        List<Integer> returns = returnsPaidBy(outflow, snapshot);
        entries.add(new Entry(
                new Account(
                        account.orderId(),
                        account.paymentId(),
                        captureReference,
                        sale.account().mode()),
                entries.size() + 1,
                sale.orderReference(),
                sale.country(),
                outflow.type(),
                null,
                time,
                outflow.id(),
                outflow.key(),
                outflow.status(),
                outflow.providerReference(),
                outflow.author(),
                split.take(outflow.amount(), worth(returns, order)),
                returns.stream()
                        .flatMap(it -> snapshot.units().getOrDefault(it, List.of()).stream())
                        .toList()));
    }

    private void reverse(Entry entry, Instant now, String cause) {
        List<Part> parts = entry.type() == Type.SALE ? entry.parts() : split().reverse(entry);
        entries.add(entry.reversal(entries.size() + 1, now, cause, parts));
    }

    /** A refund that takes the place of failed ones pays for the same returns. */
    private static List<Integer> returnsPaidBy(Movement outflow, Snapshot snapshot) {
        return ReturnKey.parse(outflow.key())
                .map(it -> List.of(it.number()))
                .orElseGet(() -> snapshot.outflows().stream()
                        .takeWhile(it -> !it.equals(outflow))
                        .filter(it -> outflow.time().equals(it.replacedAt()))
                        .flatMap(it -> returnsPaidBy(it, snapshot).stream())
                        .distinct()
                        .toList());
    }

    private static List<Part> worth(List<Integer> returns, @Nullable OfOrder order) {
        return order == null
                ? List.of()
                : order.returns().stream()
                        .filter(it -> returns.contains(it.number()))
                        .flatMap(it -> TaxSplit.ofReturn(it).stream())
                        .toList();
    }

    private TaxSplit split() {
        var split = new TaxSplit(sale().parts());
        sinceSale().stream().skip(1).forEach(split::count);
        return split;
    }

    private Entry sale() {
        return standing().getFirst();
    }

    private List<Entry> sinceSale() {
        int first = sale().number();
        return ofPayment().filter(it -> it.number() >= first).toList();
    }

    /** Returns the payment's entries that are not reversed, beginning with its sale. */
    private List<Entry> standing() {
        return ofPayment()
                .filter(it -> !it.isReversal())
                .filter(it -> entries.stream().noneMatch(other -> Objects.equals(other.reverses(), it.number())))
                .toList();
    }

    /** After a restore, an order can have had more than one payment. */
    private Stream<Entry> ofPayment() {
        return entries.stream().filter(it -> it.account().captureReference().equals(captureReference));
    }

    private List<Entry> added() {
        return List.copyOf(entries.subList(known, entries.size()));
    }
}
