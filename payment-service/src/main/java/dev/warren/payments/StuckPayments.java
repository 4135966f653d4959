package dev.warren.payments;

import dev.warren.edge.beans.DatabaseJobs;
import dev.warren.payments.storage.PaymentSummary;
import dev.warren.payments.storage.Payments;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Context;
import io.micronaut.scheduling.annotation.Scheduled;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the payments that are listed under {@code needsSomebody}, every 10 s: each as one error in the log of every
 * process, and up to 1,000 of them as the gauge {@code warren.payments.stuck}.
 */
@Context
final class StuckPayments {

    private static final Logger log = LoggerFactory.getLogger(StuckPayments.class);
    private static final int MOST = 1000;

    private final Payments payments;
    private final AtomicInteger stuck;
    private Set<UUID> told = Set.of();

    StuckPayments(Payments payments, MeterRegistry meters) {
        this.payments = payments;
        this.stuck = new AtomicInteger();
        Gauge.builder("warren.payments.stuck", stuck, AtomicInteger::get)
                .description("Number of payments that are unresolved, are disputed or owe money")
                .register(meters);
    }

    @Scheduled(initialDelay = "10s", fixedDelay = "10s", scheduler = DatabaseJobs.SCHEDULER)
    void look() {
        try {
            var found = payments.needingSomebody(Optional.empty(), Optional.empty(), MOST);
            stuck.set(found.size());
            found.stream().filter(payment -> !told.contains(payment.id())).forEach(StuckPayments::tell);
            told = found.stream().map(PaymentSummary::id).collect(Collectors.toSet());
        } catch (SQLException e) {
            log.warn("Could not check for stuck payments: {}", e.getMessage());
        }
    }

    private static void tell(PaymentSummary payment) {
        log.error(
                "PAYMENT_STUCK: payment {} of order {} is {} and needs an operator. It owes {}. See"
                        + " docs/operations/runbooks.md#a-payment-needs-an-operator.",
                payment.id(),
                payment.orderId(),
                payment.reason() == null ? payment.status() : payment.status() + " (" + payment.reason() + ")",
                payment.owed().isEmpty()
                        ? "nothing"
                        : payment.owed().stream()
                                .map(it -> it.amount() + " (" + it.cause() + ")")
                                .collect(Collectors.joining(" and ")));
    }
}
