package dev.warren.payments.storage;

import dev.warren.messaging.database.Sql;
import dev.warren.payments.provider.OrderTimes;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The restores of this database. Every method may block on the database; thread-safe. */
@Singleton
public final class Restores {

    /** Every charge asks for the restores, and most shops have none. No restore is recorded that soon after a query. */
    private static final long EMPTY_FOR_NANOS = Duration.ofSeconds(1).toNanos();

    private final DataSource database;
    private volatile long foundEmptyAt = System.nanoTime() - EMPTY_FOR_NANOS;

    public Restores(DataSource database) {
        this.database = database;
    }

    /**
     * @param isListed whether all payments of the lost period are among the {@link LostPayments}
     * @param cursor where an interrupted listing continues
     */
    public record Restore(
            Instant restoredTo,
            Instant restoredAt,
            boolean isListed,
            @Nullable String cursor) {

        /** The earliest time, by any clock, of what was lost. */
        public Instant from() {
            return restoredTo.minus(OrderTimes.CLOCK_SKEW);
        }

        /** The latest time, by any clock, of what was lost. */
        public Instant to() {
            return restoredAt.plus(OrderTimes.CLOCK_SKEW);
        }

        public boolean covers(Instant time) {
            return !time.isBefore(from()) && !time.isAfter(to());
        }
    }

    public List<Restore> all() throws SQLException {
        long now = System.nanoTime();
        if (now - foundEmptyAt < EMPTY_FOR_NANOS) {
            return List.of();
        }
        List<Restore> all = Sql.select(
                database,
                "select restored_to, restored_at, listed_at, list_cursor from restores order by restored_at",
                row -> new Restore(
                        row.time("restored_to"),
                        row.time("restored_at"),
                        row.time("listed_at") != null,
                        row.text("list_cursor")));
        if (all.isEmpty()) {
            foundEmptyAt = now;
        }
        return all;
    }

    public void markListed(Restore restore) throws SQLException {
        Sql.transact(
                database,
                it -> Sql.update(
                        it, "update restores set listed_at = now() where restored_at = ?", restore.restoredAt()));
    }
}
