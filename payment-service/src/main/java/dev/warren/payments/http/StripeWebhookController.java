package dev.warren.payments.http;

import dev.warren.edge.beans.DatabaseJobs;
import dev.warren.edge.problem.ProblemException;
import dev.warren.events.OrderId;
import dev.warren.messaging.Commands;
import dev.warren.messaging.UnavailableException;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.Signalled;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.stripe.StripeEvents;
import dev.warren.payments.storage.Payments;
import dev.warren.payments.storage.Restores;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Header;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.scheduling.annotation.Scheduled;
import io.micronaut.security.annotation.Secured;
import io.micronaut.security.rules.SecurityRule;
import io.swagger.v3.oas.annotations.Hidden;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a payment looked at whenever Stripe has news of it: at once by webhook, and by a sweep in case that is lost. */
@Hidden
@Controller(StripeWebhookController.PATH)
@Secured(SecurityRule.IS_ANONYMOUS)
@Requires(property = "payments.provider", pattern = "(?i)stripe")
final class StripeWebhookController {
    static final String PATH = "/webhooks/stripe";

    private static final Logger log = LoggerFactory.getLogger(StripeWebhookController.class);
    /** For clocks that differ, events that are listed late, and payments that were busy when their news came. */
    private static final Duration OVERLAP = Duration.ofMinutes(30);

    private final StripeEvents events;
    private final Payments payments;
    private final Restores restores;
    private final Commands<PaymentInput, Payment> commands;
    private Instant swept;

    StripeWebhookController(
            StripeEvents events, Payments payments, Restores restores, Commands<PaymentInput, Payment> commands) {
        this.events = events;
        this.payments = payments;
        this.restores = restores;
        this.commands = commands;
        this.swept = events.clock().instant().minus(StripeEvents.KEPT);
    }

    /** Answered once the wish to look is committed; after anything else Stripe sends it again. */
    @Post
    @Consumes(MediaType.ALL)
    @ExecuteOn(TaskExecutors.BLOCKING)
    CompletionStage<HttpResponse<?>> receive(
            @Body byte[] body, @Header(value = "Stripe-Signature", defaultValue = "none") String signature)
            throws SQLException {
        var signal = events.verified(new String(body, StandardCharsets.UTF_8), signature)
                .orElseThrow(() -> new ProblemException(
                        HttpStatus.BAD_REQUEST,
                        "WEBHOOK_REFUSED",
                        "a webhook must be signed with payments.stripe.webhook-secret"
                                + " within the last 300 s, and its livemode must match"
                                + " payments.stripe.live"));
        return look(signal).thenApply(payment -> {
            if (signal.isAboutReturns() && payment instanceof Payment.Capturing) {
                throw new UnavailableException(
                        "the refund or dispute event arrived before the capture was recorded",
                        Duration.ofSeconds(2),
                        null);
            }
            return HttpResponse.noContent();
        });
    }

    @Scheduled(fixedDelay = "${payments.stripe.sweep-interval:5m}", scheduler = DatabaseJobs.SCHEDULER)
    void sweep() {
        Instant begun = events.clock().instant();
        try {
            var lost = restores.all();
            for (var signal :
                    events.since(swept.minus(OVERLAP), time -> lost.stream().anyMatch(it -> it.covers(time)))) {
                look(signal).join();
            }
            swept = begun;
        } catch (OutcomeUnknownException | SQLException | CompletionException e) {
            log.warn(
                    "Could not process the Stripe events since {}; the next poll retries them: {}",
                    swept,
                    e.getMessage());
        }
    }

    /** The account may have payments that are not ours. Most events only report a capture that is already stored. */
    private CompletableFuture<?> look(StripeEvents.Signal signal) throws SQLException {
        var order = payments.orderOfCapture(signal.reference(), !signal.isAboutReturns());
        return order.isEmpty()
                ? CompletableFuture.completedFuture(signal)
                : commands.submit(new Signalled(new OrderId(order.get()), signal.isAboutReturns()));
    }
}
