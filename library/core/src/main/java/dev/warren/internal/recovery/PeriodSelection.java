package dev.warren.internal.recovery;

import dev.warren.messaging.database.Sql;
import dev.warren.messaging.recovery.RecoveryPeriod;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the events of a period that an operator has stated.
 *
 * @param types the selected event types, or empty for all
 * @param snapshot the period's end if that is taken for the time of the backup, and otherwise the epoch
 */
record PeriodSelection(RecoveryPeriod period, Set<String> types, Instant snapshot, Scope scope) implements Selection {

    /** @throws IllegalArgumentException if it begins in the future, or names a handler or a type that is not running */
    static PeriodSelection of(RecoveryContext context, RecoveryPeriod period, Set<String> types, Instant startedAt)
            throws SQLException {
        Instant now = context.clock().instant();
        if (period.from().isAfter(now)) {
            throw new IllegalArgumentException(
                    "from must be before now (%s), but was %s".formatted(now, period.from()));
        }
        var names = new TreeSet<String>();
        var consumed = new TreeSet<String>();
        for (Subscriber it : context.running(Sql.transact(context.database(), context.instances()::read))) {
            names.add(it.recipient().label());
            if (isFor(period, it)) {
                consumed.add(it.type());
            }
        }
        if (period.handler() != null && !names.contains(period.handler())) {
            throw new IllegalArgumentException(
                    "handler must be one of the running handlers %s, but was '%s'".formatted(names, period.handler()));
        }
        if (!consumed.containsAll(types)) {
            throw new IllegalArgumentException(
                    "types must be among the consumed types %s, but were %s".formatted(consumed, types));
        }
        Instant dismissed =
                Sql.transact(context.database(), it -> context.table().lock(it)).dismissedUntil();
        Instant complete =
                Collections.max(List.of(period.from(), Instant.EPOCH)).minus(MarkerTable.MARGIN);
        Instant start = Collections.max(List.of(complete, Instant.EPOCH));
        // A period that ends while this instance runs can include work that was repeated after the restore.
        Instant snapshot = !types.isEmpty() && period.to().isBefore(startedAt) ? period.to() : Instant.EPOCH;
        return new PeriodSelection(
                period,
                types,
                snapshot,
                new Scope(
                        start, complete, period.to(), dismissed, /* isOtherBroker= */ false, /* repeatsWork= */ true));
    }

    private static boolean isFor(RecoveryPeriod period, Subscriber subscriber) {
        return period.handler() == null
                || period.handler().equals(subscriber.recipient().label());
    }

    /** Returns the target of its entries in the audit log. */
    String describe() {
        return "period %s to %s of %s%s"
                .formatted(
                        period.from(),
                        period.to(),
                        Objects.requireNonNullElse(period.handler(), "all handlers"),
                        types.isEmpty() ? "" : ", only " + String.join(", ", types));
    }

    @Override
    public Instant neededSince(Instant firstSubscription) {
        return period.from();
    }

    @Override
    public Instant handlersSince(Instant oldestInboxRow) {
        return oldestInboxRow;
    }

    @Override
    public boolean reads(Subscriber subscriber) {
        return true;
    }

    @Override
    public boolean includes(Subscriber subscriber) {
        return isFor(period, subscriber) && (types.isEmpty() || types.contains(subscriber.type()));
    }

    @Override
    public boolean includes(Instant time, boolean wasSubscribed) {
        return !time.isBefore(period.from()) && !time.isAfter(period.to());
    }

    @Override
    public boolean deliversUnsubscribed() {
        return true;
    }

    @Override
    public boolean keepsOrder() {
        return true;
    }

    @Override
    public boolean isUndone(UndoneWork work, Candidate event, Instant time) {
        return work.seemsUndone(event, time, snapshot);
    }

    @Override
    public boolean marksUndone(Candidate event) {
        return false;
    }
}
