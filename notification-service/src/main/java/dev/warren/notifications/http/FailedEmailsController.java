package dev.warren.notifications.http;

import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Roles;
import dev.warren.messaging.Commands;
import dev.warren.messaging.NonRetryableException;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.storage.UnsentEmails;
import dev.warren.notifications.storage.UnsentEmails.Resendable;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The emails that have failed. */
@Controller("/notifications/failed")
@Secured(Roles.OPERATOR)
@ExecuteOn(TaskExecutors.BLOCKING)
final class FailedEmailsController {

    private static final int BATCH = 100;

    private final UnsentEmails emails;
    private final Commands<NotificationInput, Recipient> commands;
    private final Clock clock;

    FailedEmailsController(UnsentEmails emails, Commands<NotificationInput, Recipient> commands, Clock clock) {
        this.emails = emails;
        this.commands = commands;
        this.clock = clock;
    }

    /**
     * The result of resending failed emails.
     *
     * @param emails how many were queued, or in a dry run how many the whole period has
     * @param to the end of the period, which is never in the future
     * @param nextFrom null if the period is done; otherwise repeat the request with this as {@code from}, and with
     *     {@code to}
     */
    @Introspected
    record ResentEmails(long emails, Instant to, @Nullable Instant nextFrom) {}

    /**
     * Resends up to 100 emails that failed in a period. It leaves out an email of which a copy was sent or is being
     * sent, one to an erased user, and one that no longer applies to its order.
     *
     * @param from the start of the period
     * @param to the end of the period, which is excluded; the default is now
     * @param dryRun whether only to count the emails
     */
    @Post("/resend")
    @Consumes(MediaType.ALL)
    CompletionStage<ResentEmails> resendFailedEmails(
            @QueryValue @Schema(format = "date-time") String from,
            @Nullable @QueryValue @Schema(format = "date-time") String to,
            @QueryValue(defaultValue = "false") boolean dryRun)
            throws SQLException {
        Instant start = time("from", from);
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        // A copy that fails again falls outside the period, so the requests for one period come to an end.
        Instant end = to == null ? now : Collections.min(List.of(time("to", to), now));
        if (!start.isBefore(end)) {
            throw invalid("from must be in the past and before to, but was " + start);
        }
        if (dryRun) {
            return CompletableFuture.completedFuture(new ResentEmails(emails.countResendable(start, end), end, null));
        }
        List<Resendable> found = emails.resendable(start, end, BATCH + 1);
        Instant next = found.size() > BATCH ? found.getLast().failedAt() : null;
        return found.stream()
                .limit(BATCH)
                .map(this::resend)
                .reduce(CompletableFuture.completedFuture(0), (sum, one) -> sum.thenCombine(one, Integer::sum))
                .thenApply(queued -> new ResentEmails(queued, end, next));
    }

    /** Completes with 0 if the user was erased or the order was cancelled just now, and otherwise with 1. */
    private CompletableFuture<Integer> resend(Resendable email) {
        return commands.submit(email.resend())
                .thenApply(recipient -> 1)
                .exceptionallyCompose(failure -> failure.getCause() instanceof NonRetryableException
                        ? CompletableFuture.completedFuture(0)
                        : CompletableFuture.failedFuture(failure));
    }

    private static Instant time(String name, String value) {
        String expected = "%s must be a time such as 2026-11-21T18:00:00Z, with + written as %%2B, but was %s"
                .formatted(name, value);
        try {
            OffsetDateTime time = OffsetDateTime.parse(value);
            if (time.getYear() < 1 || time.getYear() > 9999) {
                throw invalid(expected);
            }
            return time.toInstant();
        } catch (DateTimeParseException e) {
            throw invalid(expected);
        }
    }

    private static ProblemException invalid(String detail) {
        return new ProblemException(HttpStatus.BAD_REQUEST, Codes.INVALID_VALUE, detail);
    }
}
