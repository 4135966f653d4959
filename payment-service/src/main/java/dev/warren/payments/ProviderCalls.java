package dev.warren.payments;

import dev.warren.messaging.Effects;
import dev.warren.payments.adoption.Adoption;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.CaptureAnswered;
import dev.warren.payments.domain.PaymentInput.CaptureUnknown;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundUnknown;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.domain.ProviderCall.Cancel;
import dev.warren.payments.domain.ProviderCall.Capture;
import dev.warren.payments.domain.ProviderCall.GiveBack;
import dev.warren.payments.domain.ProviderCall.Look;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import dev.warren.payments.provider.simulated.SimulatedProvider;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the calls that were decided on. Blocks as long as the provider does; never makes a call whose key may be forgotten. */
public final class ProviderCalls implements Effects<PaymentInput, ProviderCall> {

    private static final Logger log = LoggerFactory.getLogger(ProviderCalls.class);

    private final PaymentProvider provider;
    private final InstantSource clock;
    private final @Nullable Adoption adoption;

    public ProviderCalls(PaymentProvider provider, InstantSource clock) {
        this(provider, clock, null);
    }

    /** @param adoption null to call the provider directly, where no restore can have lost its earlier answers */
    public ProviderCalls(PaymentProvider provider, InstantSource clock, @Nullable Adoption adoption) {
        this.provider = provider;
        this.clock = clock;
        this.adoption = adoption;
    }

    @Override
    public PaymentInput perform(ProviderCall call) {
        try {
            refuseForgotten(call);
            return switch (call) {
                case Capture it -> new CaptureAnswered(it.orderId(), it.charge().attempt(), capture(it));
                case Cancel it -> new CaptureAnswered(it.orderId(), it.attempt(), cancel(it));
                case GiveBack it -> new RefundAnswered(it.orderId(), giveBack(it));
                case Look it -> new RefundAnswered(it.orderId(), look(it.captureReference()));
            };
        } catch (OutcomeUnknownException e) {
            boolean isCapture = call instanceof Capture || call instanceof Cancel;
            log.warn(
                    "{}-{}: outcome unknown; the call to the payment provider will be retried: {}",
                    isCapture ? "capture" : "refund",
                    call.orderId(),
                    e.getMessage());
            return isCapture ? new CaptureUnknown(call.orderId()) : new RefundUnknown(call.orderId());
        }
    }

    private CaptureAnswer capture(Capture call) {
        return adoption == null ? provider.capture(call.charge()) : adoption.capture(call);
    }

    private CaptureAnswer cancel(Cancel call) {
        return adoption == null ? provider.cancel(call.reference()) : adoption.cancel(call);
    }

    /**
     * A withdrawn refund is reported together with its cause, from which the next refund is calculated. One that has
     * failed since is reported with the other refunds, so that no older one is later taken for its replacement.
     */
    private Returns giveBack(GiveBack call) {
        Refund refund = adoption == null ? call.sendTo(provider) : adoption.refund(call);
        boolean hasFailedLater = refund.status() == RefundStatus.FAILED && refund.reference() != null;
        Returns reply = Returns.of(refund);
        return refund.status() == RefundStatus.WITHDRAWN || hasFailedLater
                ? reply.with(look(call.captureReference()))
                : reply;
    }

    private Returns look(String captureReference) {
        Instant begun = clock.instant();
        return provider.look(captureReference).readAt(begun);
    }

    @Override
    public String dependency() {
        return "payment-provider";
    }

    @Override
    public Optional<String> unavailableReason() {
        return provider instanceof SimulatedProvider it && it.switches().outage()
                ? Optional.of("it is switched off")
                : Optional.empty();
    }

    @Override
    public String outcome(PaymentInput result) {
        return switch (result) {
            case CaptureAnswered it when it.answer() instanceof CaptureAnswer.Taken -> "captured";
            case CaptureAnswered it when it.answer() instanceof CaptureAnswer.Adopted -> "captured";
            case CaptureAnswered it when it.answer() instanceof CaptureAnswer.Refused -> "declined";
            case RefundAnswered it when it.news().has(RefundStatus.FAILED) -> "refused";
            case RefundAnswered it when it.news().has(RefundStatus.SUCCEEDED) -> "refunded";
            default -> Effects.super.outcome(result);
        };
    }

    @Override
    public boolean isOutage(PaymentInput result) {
        return result instanceof CaptureUnknown || result instanceof RefundUnknown;
    }

    /** A call can wait for its turn while the machine sleeps. */
    private void refuseForgotten(ProviderCall call) {
        if (!clock.instant().isBefore(call.validUntil())) {
            throw new OutcomeUnknownException(
                    "the call was not sent because its idempotency key may have expired at the"
                            + " provider; the key was valid until " + call.validUntil());
        }
    }
}
