package dev.warren.payments.ledger;

import dev.warren.edge.beans.DatabaseJobs;
import dev.warren.messaging.UnavailableException;
import dev.warren.payments.provider.OutcomeUnknownException;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the ledger current in the background, so that an export has little to wait for. */
@Singleton
final class BookkeepingJob {

    private static final Logger log = LoggerFactory.getLogger(BookkeepingJob.class);

    /** Other jobs share its threads. */
    private static final Duration LONGEST_RUN = Duration.ofSeconds(20);

    /** About a minute. A shorter failure is usual while order-service restarts, and loses nothing. */
    private static final int FAILURES_PER_WARNING = 12;

    private final Bookkeeper bookkeeper;
    private final @Nullable LostEntries lostEntries;
    private int failures;

    BookkeepingJob(Bookkeeper bookkeeper, @Nullable LostEntries lostEntries) {
        this.bookkeeper = bookkeeper;
        this.lostEntries = lostEntries;
    }

    @Scheduled(initialDelay = "5s", fixedDelay = "5s", scheduler = DatabaseJobs.SCHEDULER)
    void book() {
        try {
            if (!bookkeeper.catchUp(Instant.EPOCH, LONGEST_RUN)) {
                log.info("The ledger is still being filled. Until then, the export of an older period gets 503");
            }
            failures = 0;
        } catch (SQLException | UnavailableException e) {
            if (++failures % FAILURES_PER_WARNING == 0) {
                log.warn("The ledger cannot book, so exports get 503. Payments continue. Cause: {}", e.getMessage());
            } else {
                log.debug("The ledger could not book, and retries: {}", e.getMessage());
            }
        }
    }

    @Scheduled(fixedDelay = "${payments.stripe.sweep-interval:5m}", scheduler = DatabaseJobs.SCHEDULER)
    void followLostPayments() {
        try {
            if (lostEntries != null) {
                lostEntries.follow();
            }
        } catch (SQLException | OutcomeUnknownException e) {
            log.warn("Could not check the payments that a restore lost; the next poll retries: {}", e.getMessage());
        }
    }
}
