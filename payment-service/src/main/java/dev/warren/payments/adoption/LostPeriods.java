package dev.warren.payments.adoption;

import dev.warren.edge.beans.DatabaseJobs;
import dev.warren.events.OrderId;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.OrderTimes;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.PaymentRecords;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.storage.LostPayments;
import dev.warren.payments.storage.Restores;
import dev.warren.payments.storage.Restores.Restore;
import io.micronaut.scheduling.annotation.Scheduled;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the provider's payments of each period that a restore lost, once, and answers from that list. Methods block,
 * and throw {@link OutcomeUnknownException} if the provider or the database is unavailable. Thread-safe.
 */
@Singleton
public final class LostPeriods {
    private static final Logger log = LoggerFactory.getLogger(LostPeriods.class);

    private final Restores restores;
    private final LostPayments lost;
    private final PaymentProvider provider;
    private final ProviderTerms terms;
    private final Clock clock;
    private final Lock listing = new ReentrantLock();

    LostPeriods(Restores restores, LostPayments lost, PaymentProvider provider, ProviderTerms terms, Clock clock) {
        this.restores = restores;
        this.lost = lost;
        this.provider = provider;
        this.terms = terms;
        this.clock = clock;
    }

    /** Returns the lost payments of the charge's order or checkout, once all are listed. */
    List<String> paymentsOf(Charge charge) {
        return listed().isEmpty()
                ? List.of()
                : stored(() -> lost.find(charge.orderId(), charge.checkoutHash(), clock.instant()));
    }

    LostPayments.Claim claim(String reference, OrderId order) {
        return stored(() -> lost.claim(reference, order));
    }

    /** Whether the order was placed before a restore, which may have lost something that happened to it. */
    boolean mayAffect(OrderId order) {
        return OrderTimes.placedAt(order)
                .filter(placed -> stored(restores::all).stream().anyMatch(it -> placed.isBefore(it.restoredAt())))
                .isPresent();
    }

    /** Lists at the start, so that the first charge need not wait for it. */
    @Scheduled(fixedDelay = "1h", scheduler = DatabaseJobs.SCHEDULER)
    void listEarly() {
        try {
            listed();
        } catch (OutcomeUnknownException e) {
            log.warn("Could not list the payments that a restore lost; the next charge retries: {}", e.getMessage());
        }
    }

    private List<Restore> listed() {
        PaymentRecords records = provider.records().orElse(null);
        if (records == null) {
            return List.of();
        }
        List<Restore> all = stored(restores::all);
        if (!all.stream().allMatch(Restore::isListed)) {
            awaitTurn();
            try {
                stored(restores::all).stream().filter(it -> !it.isListed()).forEach(it -> list(it, records));
            } finally {
                listing.unlock();
            }
        }
        return all;
    }

    private void awaitTurn() {
        try {
            if (!listing.tryLock(terms.callTimeout().toMillis(), TimeUnit.MILLISECONDS)) {
                throw new OutcomeUnknownException("the payments that a restore lost are still being listed");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OutcomeUnknownException("interrupted while the payments that a restore lost were listed", e);
        }
    }

    private void list(Restore restore, PaymentRecords records) {
        log.info(
                "Listing the provider's payments from {} to {}, which a restore lost; new charges wait for the list",
                restore.restoredTo(),
                restore.restoredAt());
        records.list(restore.from(), restore.to(), restore.cursor(), page -> store(() -> lost.add(restore, page)));
        store(() -> restores.markListed(restore));
        log.info("Listed the payments that the restore at {} lost", restore.restoredAt());
    }

    private interface Statement<T> {
        T run() throws SQLException;
    }

    private interface Update {
        void run() throws SQLException;
    }

    private static void store(Update update) {
        stored(() -> {
            update.run();
            return true;
        });
    }

    private static <T> T stored(Statement<T> statement) {
        try {
            return statement.run();
        } catch (SQLException e) {
            throw new OutcomeUnknownException("the record of restores is unavailable: " + e.getMessage(), e);
        }
    }
}
