package dev.warren.payments.http;

import dev.warren.edge.caching.Conditional;
import dev.warren.edge.caching.UnlessChanged;
import dev.warren.edge.caching.UnlessKnown;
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
import dev.warren.messaging.UnavailableException;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.DecisionMade;
import dev.warren.payments.domain.PaymentInput.MethodChosen;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.PaymentInput.StaffCommand;
import dev.warren.payments.domain.Repeats;
import dev.warren.payments.domain.Sender;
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
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Reads, retries and refunds payments. */
@Controller("/payments")
@Secured({Roles.CUSTOMER, Roles.SUPPORT, Roles.OPERATOR})
@ExecuteOn(TaskExecutors.BLOCKING)
class PaymentController {

    private final PaymentProvider provider;
    private final Provider chosen;
    private final Payments payments;
    private final Commands<PaymentInput, Payment> commands;
    private final StaffCommands staff;

    PaymentController(
            Payments payments,
            Commands<PaymentInput, Payment> commands,
            PaymentProvider provider,
            ProviderChoice choice,
            StaffCommands staff) {
        this.provider = provider;
        this.chosen = choice.orSimulated();
        this.payments = payments;
        this.commands = commands;
        this.staff = staff;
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
        return Conditional.answer(http, payment.tag(), payment);
    }

    private static PaymentSummary visible(PaymentSummary payment, Caller caller) {
        return caller.isStaff() ? payment : payment.withoutAuthors();
    }

    private PaymentSummary payment(String id, Caller caller) throws SQLException {
        return payments.find(Ids.parse("id", id), caller.only())
                .orElseThrow(() -> ProblemException.notFound("payment", id));
    }

    /** @param expectedVersion the payment's {@code version} as you read it. If it has another one, nothing changes */
    @Introspected
    record PaymentVersion(@Nullable Long expectedVersion) {}

    /**
     * Retries a payment that is UNRESOLVED or REFUND_FAILED. For an UNRESOLVED payment, the call to the provider is
     * repeated with the same idempotency key. First check in the provider's records that the key has not expired or
     * that the call was never carried out; otherwise the customer may be charged or refunded twice. With Stripe, a
     * refund is sent only if Stripe does not have it. Stripe replays a 500 for 24 hours, so wait that long after the
     * first one, which the log shows as {@code outcome unknown}. If the reason is EARLIER_PAYMENT_RETURNED or
     * EARLIER_PAYMENT_MISMATCH, the retry accepts the earlier payment with its refunds, or charges a repeated checkout
     * if nothing remains of that payment. For REFUND_FAILED, one new refund replaces all failed ones. If a dispute
     * prevents it, it fails too, so retry once the dispute is won. Stripe cannot refund some payments, such as a Boleto
     * or a SEPA debit after 180 days. Pay those another way, and record that with {@code repaid}.
     */
    @Post("/{id}/retry")
    @Consumes(MediaType.ALL)
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = PaymentVersion.class)))
    @Secured(Roles.OPERATOR)
    @Idempotent
    @UnlessChanged
    @ApiResponse(
            responseCode = "202",
            description = "The retry is accepted. Poll the URL in the Location header for the result.",
            headers = @Header(name = "Location"))
    @ApiResponse(
            responseCode = "409",
            description = "The payment is not UNRESOLVED and has no failed refund, or has another version"
                    + " (`PAYMENT_CHANGED`). The retry needs a version if other money has gone back that may have paid"
                    + " for the failed refund (`VERSION_REQUIRED`).")
    CompletionStage<HttpResponse<?>> retryPayment(
            HttpRequest<?> http, String id, @Body @Nullable PaymentVersion body, Caller caller) throws SQLException {
        Sender sender = StaffCommands.sender(http, caller, body == null ? null : body.expectedVersion());
        PaymentSummary payment = payment(id, caller);
        var command = new RetryAsked(new OrderId(payment.orderId()), sender);
        return staff.submit(caller, "a retry of the payment", payment, command)
                .thenApply(it -> HttpResponse.accepted(URI.create("/payments/" + id))
                        .headers(headers -> it.getHeaders().forEachValue(headers::add)));
    }

    /**
     * Records that the customer received the money of the failed refunds another way, such as by bank transfer. This
     * also applies to what a cancelled order is owed, if that has the action {@code REPAID}. No money moves.
     */
    @Post("/{id}/repaid")
    @Consumes(MediaType.ALL)
    @RequestBody(
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = PaymentVersion.class)))
    @Secured(Roles.OPERATOR)
    @Idempotent
    @UnlessChanged
    @ApiResponse(responseCode = "202", description = "The repayment is recorded.", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The payment owes the customer no failed or cancelled refund, or has another version"
                    + " (`PAYMENT_CHANGED`). The request needs a version unless the payment has only ever owed one"
                    + " whole refund (`VERSION_REQUIRED`).")
    CompletionStage<HttpResponse<PaymentSummary>> recordRepayment(
            HttpRequest<?> http, String id, @Body @Nullable PaymentVersion body, Caller caller) throws SQLException {
        Sender sender = StaffCommands.sender(http, caller, body == null ? null : body.expectedVersion());
        PaymentSummary payment = payment(id, caller);
        return staff.submit(
                caller, "a repayment", payment, new RepaymentRecorded(new OrderId(payment.orderId()), sender));
    }

    /**
     * @param owed the {@code id} of an item of the payment's {@code owed} that has the action {@code DECIDE}
     * @param refund how much of the item to pay, from zero to its amount
     * @param expectedVersion the payment's {@code version} as you read it; required unless you send {@code If-Match}
     */
    @Introspected
    record NewDecision(
            @NotNull(message = "must be present")
            @Pattern(regexp = "[A-Za-z0-9_-]{1,128}", message = "must be the id of an item of the payment's owed")
            String owed,

            @NotNull(message = "must be present") Money refund,
            @Nullable Long expectedVersion) {}

    /**
     * Settles money that the payment owes, but that may have gone back already in another way. The refund is sent, and
     * the rest of the item is no longer owed. A refund of zero closes the item without paying.
     */
    @Post("/{id}/decisions")
    @Secured(Roles.OPERATOR)
    @Idempotent
    @UnlessChanged
    @ApiResponse(
            responseCode = "202",
            description = "The decision is recorded, and its refund will be requested.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description = "The item needs no decision now, the refund exceeds it, the request has no version"
                    + " (`VERSION_REQUIRED`), or the payment has another one (`PAYMENT_CHANGED`).")
    CompletionStage<HttpResponse<PaymentSummary>> decideOnOwedMoney(
            HttpRequest<?> http, String id, @Body @Valid NewDecision body, Caller caller) throws SQLException {
        requireSupported("refund", body.refund());
        Sender sender = StaffCommands.sender(http, caller, body.expectedVersion());
        PaymentSummary payment = payment(id, caller);
        if (!sender.version().isStated()) {
            throw new ProblemException(
                    HttpStatus.CONFLICT,
                    StaffCommand.VERSION_REQUIRED,
                    "A decision needs a version, because more money may have gone back since you read the payment."
                            + " Send the payment's version as expectedVersion");
        }
        var command = new DecisionMade(new OrderId(payment.orderId()), body.owed(), body.refund(), sender);
        return staff.submit(
                caller, "a decision to refund %s for %s".formatted(body.refund(), body.owed()), payment, command);
    }

    private void requireSupported(String field, @Nullable Money amount) {
        Optional.ofNullable(amount).flatMap(chosen::refuses).ifPresent(rule -> {
            throw ProblemException.invalid(field, null, rule);
        });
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
        return commands.submit(new MethodChosen(new OrderId(payment.orderId()), body.paymentMethod()))
                .thenApply(after ->
                        HttpResponse.accepted().body(visible(PaymentSummary.of(after, payment.capturedAt()), caller)));
    }

    /**
     * @param amount the amount to refund, which needs an {@code Idempotency-Key}; if omitted, the whole remaining amount
     * @param expectedRemaining the amount that you saw as not yet refunded. If another amount remains, nothing is refunded
     * @param expectedVersion the payment's {@code version} as you read it. If it has another one, nothing is refunded
     */
    @Introspected
    record NewRefund(
            @Nullable Money amount,
            @Nullable Money expectedRemaining,
            @Nullable Long expectedVersion) {}

    /**
     * Refunds all or part of a payment without naming units. Requests with the same idempotency key create at most one
     * refund. The order is not cancelled, but it is held while such refunds cover its open units, and each later return
     * must state its refund. The key of a partial refund cannot be used again without its amount. Once a payment has 50
     * refunds besides those of returns, this request can only refund all that remains.
     */
    @Post("/{id}/refunds")
    @Secured(Roles.OPERATOR)
    @Idempotent
    @UnlessChanged
    @ApiResponse(
            responseCode = "202",
            description = "The refund will be requested.",
            headers = @Header(name = "Idempotent-Replayed"),
            useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "409",
            description =
                    "The amount exceeds what remains, the payment cannot be refunded in its current status"
                            + " (for example, it is disputed), the idempotency key was used for a different amount, or the payment has another version or remaining amount than expected (`PAYMENT_CHANGED`).")
    CompletionStage<HttpResponse<PaymentSummary>> refundPayment(
            HttpRequest<?> http, String id, @Body NewRefund body, Caller caller) throws SQLException {
        requireSupported("amount", body.amount());
        Sender sender = StaffCommands.sender(http, caller, body.expectedVersion());
        String key = sender.idempotencyKey();
        if (key == null && body.amount() != null) {
            throw new ProblemException(
                            HttpStatus.BAD_REQUEST,
                            Codes.MISSING_FIELD,
                            "Idempotency-Key must be present for a refund with an amount, so that repeating the request does not refund twice. Choose one key for each refund, and send the same key whenever you repeat its request")
                    .at("Idempotency-Key", null);
        }
        UUID once = key == null ? UUID.randomUUID() : Repeats.hash(key);
        var payment = payment(id, caller);
        String refund = "a refund of %s (request %s)"
                .formatted(body.amount() == null ? "the remaining amount" : body.amount(), once);
        var command =
                new RefundAsked(new OrderId(payment.orderId()), once, body.amount(), body.expectedRemaining(), sender);
        return staff.submit(caller, refund, payment, command);
    }

    /**
     * Lists the payments that the caller may see, or the payment of one order. An order has no payment until it
     * requests one.
     *
     * @param needsSomebody only payments that need an operator: they are UNRESOLVED or DISPUTED, or their {@code owed}
     *     is not empty. Ignored if {@code orderId} is given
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
