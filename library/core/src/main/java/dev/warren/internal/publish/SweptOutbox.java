package dev.warren.internal.publish;

import dev.warren.internal.connections.TransactionLease;
import dev.warren.messaging.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The outbox as its sweep reads it. While a long transaction holds back vacuum, the index keeps an entry for each deleted
 * row, and a scan from its beginning reads them all. Once that is slow, the sweep begins at the first row that it has last
 * seen. It still scans everything now and then, for rows that were committed late. A race between two threads can
 * only leave a row to the next full scan.
 */
public final class SweptOutbox extends Outbox {

    private static final Duration SLOW = Duration.ofMillis(10);
    private static final Duration LONGEST_BETWEEN_FULL_SCANS = Duration.ofSeconds(30);

    /** Full scans take at most one part in this many of the time. */
    private static final int SHARE = 100;

    /** For the time between an insert and its commit. */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final Duration claimAge;
    private final BooleanSupplier holdsDelayed;
    private volatile Instant nextFullScan = Instant.MIN;
    private volatile @Nullable Instant lowest;

    public SweptOutbox(InstantSource clock, Duration claimAge, BooleanSupplier holdsDelayed) {
        this.clock = clock;
        this.claimAge = claimAge;
        this.holdsDelayed = holdsDelayed;
    }

    @Override
    public Backlog backlog(Connection connection, int limit) throws SQLException {
        Instant began = clock.instant();
        if (began.isBefore(nextFullScan)
                && nextFullScan.isBefore(began.plus(LONGEST_BETWEEN_FULL_SCANS.multipliedBy(2)))) {
            return super.backlog(connection, limit);
        }
        lowest = null;
        Backlog backlog = super.backlog(connection, limit);
        Duration took = Duration.between(began, clock.instant());
        if (took.compareTo(SLOW) > 0) {
            nextFullScan = began.plus(Collections.min(List.of(took.multipliedBy(SHARE), LONGEST_BETWEEN_FULL_SCANS)));
        }
        return backlog;
    }

    @Override
    protected void correctFutureClaims(Connection transaction, Instant now) throws SQLException {
        TransactionLease.begin(transaction);
        Sql.defer(transaction, OutboxTable.CORRECT_FUTURE_CLAIMS, now, now, now);
    }

    @Override
    protected void renewClaims(Connection transaction, Collection<UUID> ids, Instant now) throws SQLException {
        TransactionLease.begin(transaction);
        Sql.defer(transaction, OutboxTable.RENEW_CLAIMS, now, Sql.ids(ids), now.minus(claimAge.dividedBy(3)));
    }

    @Override
    protected boolean hasUnsent(Connection transaction, Instant due, Instant claimed) throws SQLException {
        List<Instant> first =
                Sql.select(transaction, sendable(OutboxTable.FIRST_DUE), row -> row.time("claimed_at"), claimed, due);
        first.forEach(this::measured);
        return !first.isEmpty();
    }

    @Override
    protected long countDue(Connection transaction, Instant due) throws SQLException {
        return Sql.select(
                        transaction,
                        OutboxTable.COUNT_DUE,
                        row -> row.number("messages"),
                        OutboxTable.dueAt(due, due, claimAge).toArray())
                .getFirst();
    }

    @Override
    String sendable(String sql) {
        return holdsDelayed.getAsBoolean() ? OutboxTable.withoutDelayed(sql) : sql;
    }

    @Override
    Duration claimAge() {
        return claimAge;
    }

    @Override
    protected Instant lowestClaim() {
        Instant known = lowest;
        return known == null ? super.lowestClaim() : known;
    }

    /** An event that is scheduled for now is stored with a claim that has already expired. */
    @Override
    protected void measured(@Nullable Instant firstClaim) {
        Instant ofNewRows = clock.instant().minus(claimAge).minus(MARGIN);
        lowest = firstClaim != null && firstClaim.isBefore(ofNewRows) ? firstClaim : ofNewRows;
    }
}
