package dev.warren.payments.http;

import dev.warren.edge.caching.Conditional;
import dev.warren.edge.caching.UnlessKnown;
import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.idempotency.Idempotent;
import dev.warren.edge.paging.Days;
import dev.warren.edge.paging.Page;
import dev.warren.edge.paging.PageRequest;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.Ids;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.edge.security.Roles;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentStep;
import dev.warren.events.Provider;
import dev.warren.messaging.Commands;
import dev.warren.messaging.NonRetryableException;
import dev.warren.messaging.UnavailableException;
import dev.warren.payments.ProviderCalls;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.MethodChosen;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderChoice;
import dev.warren.payments.storage.PaymentSummary;
import dev.warren.payments.storage.Payments;
import dev.warren.payments.storage.TimeRange;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Put;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import io.micronaut.security.annotation.Secured;
import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads, retries and refunds payments. */
@Controller("/payments")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class PaymentController {
    private static final Logger log = LoggerFactory.getLogger(PaymentController.class);
    private static final Set<PaymentStatus> REFUNDABLE = Set.of(
            PaymentStatus.CAPTURED,
            PaymentStatus.REFUND_PENDING,
            PaymentStatus.REFUNDED,
            PaymentStatus.REFUND_FAILED,
            PaymentStatus.DISPUTED);

    private final PaymentProvider provider;
    private final Provider chosen;
    private final ProviderCalls calls;
    private final Clock clock;

    private final Payments payments;
    private final Commands<PaymentInput, Payment> commands;

    PaymentController(
            Payments payments,
            Commands<PaymentInput, Payment> commands,
            PaymentProvider provider,
            ProviderChoice choice,
            Clock clock) {
        this.calls = new ProviderCalls(provider, clock);
        this.clock = clock;
        this.provider = provider;
        this.chosen = choice.orSimulated();
        this.payments = payments;
        this.commands = commands;
    }

    /** Returns a payment. */
    @Get("/{id}")
    @Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER})
    @UnlessKnown
    HttpResponse<PaymentSummary> payment(HttpRequest<?> http, String id, Caller caller) throws SQLException {
        PaymentSummary payment = visible(payment(id, caller), caller);
        // The owner may, and so may the shop's backend, which has the operator role. Support and readers may not.
        boolean maySeeSecret = caller.only().isPresent() || caller.isOperator();
        if (maySeeSecret && payment.action() == PaymentStep.Action.AUTHENTICATE) {
            try {
                payment = provider.authentication(Objects.requireNonNull(payment.providerReference()))
                        .map(payment::with)
                        .orElse(payment);
            } catch (OutcomeUnknownException e) {
                throw new UnavailableException(
                        "the payment provider did not return the authentication URL", Duration.ofSeconds(2), e);
            }
        }
        return Conditional.answer(http, payment.version(), payment);
    }

    private static PaymentSummary visible(PaymentSummary payment, Caller caller) {
        return caller.isStaff() ? payment : payment.withoutAuthors();
    }

    /**
     * Submits a command about refunds after taking over the provider's records, of which a webhook may still be on its
     * way. If the provider is unavailable, the command is still safe: the provider is read again before each refund.
     */
    private CompletionStage<Payment> submitAfterReading(PaymentSummary payment, PaymentInput.Wish command) {
        String capture = payment.captureReference();
        if (capture != null
                && REFUNDABLE.contains(payment.status())
                && calls.perform(new ProviderCall.Look(command.orderId(), capture, clock.instant()))
                        instanceof RefundAnswered news) {
            return commands.submit(news).thenCompose(read -> commands.submit(command));
        }
        return commands.submit(command);
    }

    /** Logs the author once the command is accepted. */
    private CompletionStage<Payment> submitForStaff(
            Caller caller, String action, PaymentSummary payment, PaymentInput.Wish command) {
        return submitAfterReading(payment, command).thenApply(changed -> {
            log.info("Staff action by {}: {} for order {}", caller.name(), action, command.orderId());
            return changed;
        });
    }

    private PaymentSummary payment(String id, Caller caller) throws SQLException {
        return payments.find(Ids.parse("id", id), caller.only())
                .orElseThrow(() -> ProblemException.notFound("payment", id));
    }

    /**
     * Retries a payment that is UNRESOLVED or REFUND_FAILED. For an UNRESOLVED payment, the call to the provider is
     * repeated with the same idempotency key. First check in the provider's records that the key has not expired or
     * that the call was never carried out; otherwise the customer may be charged or refunded twice. With Stripe, a
     * refund is sent only if Stripe does not have it. Stripe replays a 500 for 24 hours, so wait that long after the
     * first one, which the log shows as {@code outcome unknown}. If the reason is EARLIER_PAYMENT_RETURNED or
     * EARLIER_PAYMENT_MISMATCH, the retry accepts the earlier payment with its refunds, or charges a repeated checkout
     * if nothing remains of that payment. For REFUND_FAILED, one new refund replaces all failed ones. If a dispute
     * prevents it, it fails too, so retry once the dispute is won.
     */
    @Post("/{id}/retry")
    @Consumes(MediaType.ALL)
    @Secured(Roles.OPERATOR)
    @ApiResponse(
            responseCode = "202",
            description = "The retry is accepted. Poll the URL in the Location header for the result.",
            headers = @Header(name = "Location"))
    @ApiResponse(responseCode = "409", description = "The payment is not UNRESOLVED or REFUND_FAILED.")
    CompletionStage<HttpResponse<?>> retryPayment(String id, Caller caller) throws SQLException {
        var payment = payment(id, caller);
        return submitForStaff(
                        caller,
                        "a retry of the payment",
                        payment,
                        new RetryAsked(new OrderId(payment.orderId()), caller.author()))
                .thenApply(asked -> HttpResponse.accepted(URI.create("/payments/" + id)));
    }

    /**
     * Records that the customer received the money of the failed refunds another way, such as by bank transfer. This
     * also applies to the refund of a cancelled order that the shop cancelled at the provider. No money moves.
     */
    @Post("/{id}/repaid")
    @Consumes(MediaType.ALL)
    @Secured(Roles.OPERATOR)
    @ApiResponse(responseCode = "202", description = "The repayment is recorded.", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "409", description = "The payment owes the customer no failed or cancelled refund.")
    CompletionStage<HttpResponse<PaymentSummary>> recordRepayment(String id, Caller caller) throws SQLException {
        var payment = payment(id, caller);
        return accepted(
                caller,
                payment,
                submitForStaff(
                        caller,
                        "a repayment",
                        payment,
                        new RepaymentRecorded(new OrderId(payment.orderId()), caller.author())));
    }

    /** @param paymentMethod the provider's token for the payment method */
    @Introspected
    record OtherMethod(
            @NotNull(message = "must be present")
            @Pattern(regexp = "[A-Za-z0-9_]{1,64}", message = "must be 1 to 64 of A-Z, a-z, 0-9 and _")
            String paymentMethod) {}

    /**
     * Tries another payment method after one failed, or instead of completing an authentication. A payment allows five
     * attempts in total, including the one with the order's method, and a declined method that is sent again counts as
     * one. If the new method is unusable, the customer can still complete the earlier authentication. The order shows
     * the method that paid. Link and bank debits need a mandate, so send them in a ConfirmationToken, or save them with
     * a SetupIntent first.
     */
    @Put("/{id}/method")
    @Secured({Roles.CUSTOMER, Roles.OPERATOR})
    @ApiResponse(responseCode = "202", description = "The method will be charged.", useReturnTypeSchema = true)
    @ApiResponse(responseCode = "409", description = "The payment is not waiting for another method.")
    CompletionStage<HttpResponse<PaymentSummary>> chooseMethod(String id, @Body @Valid OtherMethod body, Caller caller)
            throws SQLException {
        ProblemException.requireNoCardNumber("paymentMethod", body.paymentMethod());
        var payment = payment(id, caller);
        return accepted(
                caller,
                payment,
                commands.submit(new MethodChosen(new OrderId(payment.orderId()), body.paymentMethod())));
    }

    /**
     * @param amount the amount to refund, which needs an {@code Idempotency-Key}; if omitted, the whole remaining amount
     * @param expectedRemaining the amount that you saw as not yet refunded. If another amount remains, nothing is refunded
     */
    @Introspected
    record NewRefund(@Nullable Money amount, @Nullable Money expectedRemaining) {}

    /**
     * Refunds all or part of a payment. Requests with the same idempotency key create at most one refund. The order is
     * not cancelled, but it cannot be fulfilled while nothing remains of its payment. The key of a partial refund
     * cannot be used again without its amount. While the payment is UNRESOLVED, even a repeated request returns 409.
     * Once a payment has 50 refunds of any status, only returns and the order's cancellation refund more.
     */
    @Post("/{id}/refunds")
    @Secured(Roles.OPERATOR)
    @Idempotent
    @ApiResponse(
            responseCode = "202",
            description = "The refund will be requested.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description =
                    "The amount exceeds what remains, the payment cannot be refunded in its current status"
                            + " (for example, it is disputed), the idempotency key was used for a different amount, or another amount remains than `expectedRemaining` (`PAYMENT_CHANGED`).")
    CompletionStage<HttpResponse<PaymentSummary>> refundPayment(
            HttpRequest<?> http, String id, @Body NewRefund body, Caller caller) throws SQLException {
        Optional.ofNullable(body.amount()).flatMap(chosen::refuses).ifPresent(rule -> {
            throw ProblemException.invalid("amount", null, rule);
        });
        String key = IdempotencyKeys.of(http);
        if (key == null && body.amount() != null) {
            throw new ProblemException(
                            HttpStatus.BAD_REQUEST,
                            Codes.MISSING_FIELD,
                            "Idempotency-Key must be present for a refund with an amount, so that repeating the request does not refund twice. Choose one key for each refund, and send the same key whenever you repeat its request")
                    .at("Idempotency-Key", null);
        }
        UUID once = key == null ? UUID.randomUUID() : UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
        var payment = payment(id, caller);
        String refund = "a refund of %s (request %s)"
                .formatted(body.amount() == null ? "the remaining amount" : body.amount(), once);
        var command = new RefundAsked(
                new OrderId(payment.orderId()),
                once,
                body.amount(),
                UUID.randomUUID(),
                key,
                body.expectedRemaining(),
                caller.author());
        return submitForStaff(caller, refund, payment, command)
                .exceptionallyCompose(PaymentController::withCode)
                .thenApply(after -> {
                    var response = HttpResponse.<PaymentSummary>accepted()
                            .body(PaymentSummary.of(after, payment.capturedAt()));
                    return command.isRepeatIn(after) ? response.header("Idempotent-Replayed", "true") : response;
                });
    }

    private static CompletionStage<Payment> withCode(Throwable failure) {
        return CompletableFuture.failedStage(
                failure.getCause() instanceof NonRetryableException it
                                && it.getMessage() instanceof String reason
                                && reason.startsWith(RefundAsked.CHANGED)
                        ? new ProblemException(HttpStatus.CONFLICT, "PAYMENT_CHANGED", reason)
                        : failure);
    }

    private static CompletionStage<HttpResponse<PaymentSummary>> accepted(
            Caller caller, PaymentSummary before, CompletionStage<Payment> result) {
        return result.thenApply(after ->
                HttpResponse.accepted().body(visible(PaymentSummary.of(after, before.capturedAt()), caller)));
    }

    /**
     * Lists the payments that the caller may see, or the payment of one order. An order has no payment until it
     * requests one.
     *
     * @param needsSomebody only payments that need an operator: UNRESOLVED, REFUND_FAILED or DISPUTED. Ignored if
     *     {@code orderId} is given
     * @param userId only this user's payments
     * @param from only payments that were captured on this day or later, the latest capture first
     * @param to only payments that were captured on this day or earlier, the latest capture first
     * @param zone the time zone of {@code from} and {@code to}, such as {@code Europe/Berlin}; UTC if omitted
     */
    @Get
    @Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR, Roles.READER})
    Page<PaymentSummary> payments(
            @Nullable @QueryValue String orderId,
            @QueryValue(defaultValue = "false") boolean needsSomebody,
            @Nullable @QueryValue String userId,
            @Nullable @QueryValue @Schema(format = "date") String from,
            @Nullable @QueryValue @Schema(format = "date") String to,
            @Nullable @QueryValue String zone,
            PageRequest page,
            Caller caller)
            throws SQLException {
        var times = TimeRange.of(Days.between(from, to, Days.zone(zone)));
        boolean hasPeriod = from != null || to != null;
        if (hasPeriod && (orderId != null || needsSomebody)) {
            throw ProblemException.invalid(
                    orderId == null ? "needsSomebody" : "orderId",
                    Objects.requireNonNullElse(orderId, "true"),
                    "cannot be combined with from or to. Omit one of them");
        }
        Optional<UUID> user = userId == null ? caller.only() : Optional.of(Ids.parse("userId", userId));
        List<PaymentSummary> rows;
        if (user.isPresent() && !caller.mayActFor(user.get())) {
            rows = List.of();
        } else if (orderId != null) {
            rows = payments.ofOrder(Ids.parse("orderId", orderId), user).stream()
                    .toList();
        } else if (needsSomebody) {
            rows = payments.needingSomebody(user, page.after(), page.limit() + 1);
        } else if (hasPeriod) {
            rows = payments.captured(times, user, page.after(), page.limit() + 1);
        } else {
            rows = payments.page(user, page.after(), page.limit() + 1);
        }
        return Page.of(rows, page, PaymentSummary::id).map(it -> visible(it, caller));
    }
}
