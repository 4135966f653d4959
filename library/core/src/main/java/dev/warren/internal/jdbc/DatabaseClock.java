package dev.warren.internal.jdbc;

import dev.warren.internal.connections.BorrowedConnection;
import dev.warren.internal.support.Waits;
import dev.warren.messaging.database.Sql;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time of the service's database, which all its instances share. The deadlines and claims of one instance hold for
 * the others, even if a machine's clock is wrong or is set while the service runs. Thread-safe; reading the time never
 * blocks.
 *
 * <p>Between two queries, the time advances with the machine's monotonic clock. Before the first query, and in a
 * service without a database, it is the machine's own clock.
 */
public final class DatabaseClock extends Clock implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DatabaseClock.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int TICKS_AT_REST = 30;
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** People's clocks are off by less; tokens and certificates bear as much. */
    public static final Duration TOLERATED = Duration.ofSeconds(5);

    /** The database's clock went from one time to an earlier one. */
    private record SetBack(Instant from, Instant to) {}

    /**
     * What time it was when the machine's counter stood there.
     *
     * @param error by how much the time may be wrong
     */
    private record Reading(Instant time, long nanos, Duration error) {

        Instant at(long later) {
            return time.plusNanos(later - nanos);
        }
    }

    private final Clock machine;
    private final CompletableFuture<Void> closing = new CompletableFuture<>();
    private volatile @Nullable Reading reading;
    private volatile Duration ahead = Duration.ZERO;
    private volatile @Nullable SetBack setBack;

    public DatabaseClock(Clock machine) {
        this.machine = machine;
    }

    /**
     * Reads the database's time, and from then on every second. Blocks until the first reading, or until this is closed.
     * Call it once, before anything is done by time. While the service is at rest, it reads twice a minute, and when the
     * machine's clock has jumped, as after a sleep.
     */
    public void follow(DataSource database, BooleanSupplier isAtRest) throws InterruptedException {
        while (!measure(database) && !Waits.happens(closing, PAUSE)) {
            // It is asked again.
        }
        Waits.thread("clock", () -> {
                    for (long tick = 1; !Waits.happens(closing, INTERVAL); tick++) {
                        Duration jump = Duration.between(instant(), machine.instant())
                                .minus(ahead)
                                .abs();
                        if (!isAtRest.getAsBoolean() || tick % TICKS_AT_REST == 0 || jump.compareTo(PAUSE) > 0) {
                            measure(database);
                        }
                    }
                })
                .start();
    }

    private boolean measure(DataSource database) {
        try (var borrowed = BorrowedConnection.forReading(database)) {
            long asked = System.nanoTime();
            var told = Sql.select(borrowed.connection(), "select clock_timestamp() as now", row -> row.time("now"));
            learn(told.getFirst(), asked, System.nanoTime());
            return true;
        } catch (SQLException e) {
            // The parts that need the database report its outage, and the time continues to advance.
            log.debug("Could not read the database clock: {}", e.getMessage());
            return false;
        }
    }

    /**
     * The answer was true at some moment between the query and its reply. An estimate that agrees with that is kept, so
     * that a slow reply does not move the time.
     */
    void learn(Instant told, long asked, long heard) {
        Reading known = reading;
        if (known != null && told.plus(TOLERATED).plus(known.error()).isBefore(known.at(asked))) {
            SetBack earlier = setBack;
            Instant from = known.at(asked);
            var step = new SetBack(earlier != null && earlier.from().isAfter(from) ? earlier.from() : from, told);
            setBack = step;
            log.warn("{}", describe(step));
        }
        if (known == null || known.at(asked).isAfter(told) || known.at(heard).isBefore(told)) {
            long half = (heard - asked) / 2;
            known = new Reading(told, asked + half, Duration.ofNanos(half));
            reading = known;
        }
        boolean wasRight = isRight();
        ahead = Duration.between(known.at(heard), machine.instant());
        if (wasRight && !isRight()) {
            log.warn("The clock of this machine is {}", describeMachine());
        } else if (!wasRight && isRight()) {
            log.info("The clock of this machine agrees with the database clock again");
        }
    }

    private boolean isRight() {
        return ahead.abs().compareTo(TOLERATED) <= 0;
    }

    /**
     * Returns what is wrong with the clocks, or null. A step back of the database's clock is reported until the clock
     * has reached its former time.
     */
    public @Nullable String problem() {
        SetBack step = setBack;
        if (step != null && instant().isBefore(step.from())) {
            return describe(step) + (isRight() ? "" : ". This machine is " + describeMachine());
        }
        return isRight() ? null : describeMachine();
    }

    private String describeMachine() {
        return "%s s %s the database clock, which Warren uses instead; synchronize this machine with NTP"
                .formatted(ahead.abs().plusMillis(500).toSeconds(), ahead.isNegative() ? "behind" : "ahead of");
    }

    private static String describe(SetBack step) {
        return ("CLOCK_SET_BACK: the database clock was set back from %s to %s. Stored deadlines, delayed events and"
                        + " retries keep their times, so they can be late by that much. Check those that cannot wait")
                .formatted(
                        step.from().truncatedTo(ChronoUnit.SECONDS), step.to().truncatedTo(ChronoUnit.SECONDS));
    }

    /** Whether this is the time of the database by now. */
    public boolean isShared() {
        return reading != null;
    }

    @Override
    public Instant instant() {
        Reading known = reading;
        return known == null ? machine.instant() : known.at(System.nanoTime());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return ((InstantSource) this::instant).withZone(zone);
    }

    @Override
    public void close() {
        closing.complete(null);
    }
}
