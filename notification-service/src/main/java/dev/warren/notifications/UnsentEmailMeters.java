package dev.warren.notifications;

import dev.warren.edge.beans.DatabaseJobs;
import dev.warren.events.NotificationFailure;
import dev.warren.notifications.storage.UnsentEmails;
import dev.warren.notifications.storage.UnsentEmails.Overdue;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Context;
import io.micronaut.scheduling.annotation.Scheduled;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports failed and late notifications. It counts users, so that one mistyped address is one however much it orders. */
@Context
final class UnsentEmailMeters {

    private static final Logger log = LoggerFactory.getLogger(UnsentEmailMeters.class);

    private static final List<NotificationFailure> REASONS = List.of(
            NotificationFailure.UNKNOWN_USER,
            NotificationFailure.ERASED_USER,
            NotificationFailure.NO_ADDRESS,
            NotificationFailure.REFUSED_BY_MAIL_SERVER);

    private final UnsentEmails emails;
    private final Clock clock;
    private volatile boolean isFailing;
    private volatile Map<NotificationFailure, Long> failed = Map.of();
    private volatile Overdue overdue = new Overdue(0, 0);

    UnsentEmailMeters(UnsentEmails emails, Clock clock, MeterRegistry meters) {
        this.emails = emails;
        this.clock = clock;
        for (NotificationFailure reason : REASONS) {
            Gauge.builder("warren.notifications.failed", () -> failed.getOrDefault(reason, 0L))
                    .description("Number of users for whom a notification has failed in the last hour")
                    .tag("reason", reason.name())
                    .register(meters);
        }
        registerOverdue(meters, "server", () -> overdue.server());
        registerOverdue(meters, "recipient", () -> overdue.recipient());
    }

    private static void registerOverdue(MeterRegistry meters, String cause, Supplier<Number> users) {
        Gauge.builder("warren.notifications.overdue", users)
                .description("Number of users with a notification that has waited for more than an hour")
                .tag("cause", cause)
                .register(meters);
    }

    @Scheduled(initialDelay = "10s", fixedDelay = "10s", scheduler = DatabaseJobs.SCHEDULER)
    void count() {
        Instant anHourAgo = clock.instant().minus(Duration.ofHours(1));
        try {
            failed = emails.failedSince(anHourAgo);
            overdue = emails.waitingSince(anHourAgo);
            isFailing = false;
        } catch (SQLException e) {
            if (!isFailing) {
                log.warn("Cannot count the unsent notifications, and will retry: {}", e.getMessage());
            }
            isFailing = true;
        }
    }
}
