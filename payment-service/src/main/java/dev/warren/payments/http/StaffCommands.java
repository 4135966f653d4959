package dev.warren.payments.http;

import dev.warren.edge.caching.ExpectedVersion;
import dev.warren.edge.idempotency.IdempotencyKeys;
import dev.warren.edge.problem.Codes;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.Caller;
import dev.warren.messaging.Commands;
import dev.warren.messaging.NonRetryableException;
import dev.warren.payments.ProviderCalls;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.StaffCommand;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.domain.Repeats;
import dev.warren.payments.domain.Sender;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.storage.PaymentSummary;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Submits an operator's command about a payment, and turns its result into the response. Blocks on the provider. */
@Singleton
final class StaffCommands {

    private static final Logger log = LoggerFactory.getLogger(StaffCommands.class);

    private static final Set<PaymentStatus> REFUNDABLE = Set.of(
            PaymentStatus.CAPTURED,
            PaymentStatus.REFUND_PENDING,
            PaymentStatus.REFUNDED,
            PaymentStatus.REFUND_FAILED,
            PaymentStatus.DISPUTED);

    private static final Map<String, HttpStatus> STATUS_OF_CODE = Map.of(
            StaffCommand.CHANGED, HttpStatus.CONFLICT,
            StaffCommand.VERSION_REQUIRED, HttpStatus.CONFLICT,
            Codes.PRECONDITION_FAILED, HttpStatus.PRECONDITION_FAILED);

    private final Commands<PaymentInput, Payment> commands;
    private final ProviderCalls calls;
    private final Clock clock;

    StaffCommands(Commands<PaymentInput, Payment> commands, PaymentProvider provider, Clock clock) {
        this.commands = commands;
        this.calls = new ProviderCalls(provider, clock);
        this.clock = clock;
    }

    static Sender sender(HttpRequest<?> http, Caller caller, @Nullable Long expectedVersion) {
        return new Sender(
                caller.author(),
                IdempotencyKeys.of(http),
                UUID.randomUUID(),
                ExpectedVersion.of(http, expectedVersion));
    }

    /** @param action names the command in the log line that records its author */
    CompletionStage<HttpResponse<PaymentSummary>> submit(
            Caller caller, String action, PaymentSummary payment, StaffCommand command) {
        return submitAfterReading(payment, command)
                .exceptionallyCompose(StaffCommands::withCode)
                .thenApply(after -> {
                    log.info("Staff action by {}: {} for order {}", caller.name(), action, command.orderId());
                    MutableHttpResponse<PaymentSummary> response = HttpResponse.<PaymentSummary>accepted()
                            .body(PaymentSummary.of(after, payment.capturedAt()));
                    return Repeats.isRepeat(command, after) ? response.header("Idempotent-Replayed", "true") : response;
                });
    }

    /**
     * Takes over the provider's records first, of which a webhook may still be on its way. If the provider is
     * unavailable, the command is still safe: the provider is read again before each refund.
     */
    private CompletionStage<Payment> submitAfterReading(PaymentSummary payment, StaffCommand command) {
        String capture = payment.captureReference();
        if (capture != null
                && REFUNDABLE.contains(payment.status())
                && calls.perform(new ProviderCall.Look(command.orderId(), capture, clock.instant()))
                        instanceof RefundAnswered news) {
            return commands.submit(news).thenCompose(read -> commands.submit(command));
        }
        return commands.submit(command);
    }

    private static CompletionStage<Payment> withCode(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof NonRetryableException it && it.getMessage() instanceof String reason) {
            String[] parts = reason.split(": ", 2);
            if (STATUS_OF_CODE.get(parts[0]) instanceof HttpStatus status) {
                return CompletableFuture.failedStage(new ProblemException(status, parts[0], parts[1]));
            }
        }
        return CompletableFuture.failedStage(failure);
    }
}
