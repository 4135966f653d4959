package dev.warren.payments.provider;

import java.util.Optional;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * A payment provider. Each method blocks until the provider has answered or the adapter's own time-out has passed, and throws {@link
 * OutcomeUnknownException} if nobody can tell what was done. Thread-safe.
 *
 * <p>However often and from wherever the same is asked, money moves at most once, and the answer tells how things stand by then. {@code
 * ProviderContract} holds an adapter to that.
 *
 * <p>To add a provider {@code acme}:
 *
 * <ol>
 *   <li>Add {@code ACME} to {@link dev.warren.events.Provider}. Add its rules to {@code refuses}, {@code refusesCharge}
 *       and {@code step}, because Stripe's currencies and steps apply otherwise.
 *   <li>Implement this interface in a class with {@code @Singleton}, {@code @Primary} and {@code @Requires(property =
 *       "payments.provider", pattern = "(?i)acme")}.
 *   <li>Implement {@link #records}, and store the order's ID and the charge's {@code checkoutHash} with each payment.
 *       Otherwise a checkout that is repeated after a restore is charged again.
 *   <li>Extend the test {@code ProviderContract}, against a fake server with partial refunds. The fake must charge
 *       {@code pm_card_visa}, {@code pm_card_flaky}, {@code pm_card_lost_reply} and {@code pm_card_slow}, and refuse
 *       {@code pm_card_declined} and unknown methods.
 *   <li>Set {@code PAYMENTS_PROVIDER=acme} for payment-service and order-service.
 * </ol>
 */
public interface PaymentProvider {

    /** Takes the money, or gets as far with that as it can. */
    CaptureAnswer capture(Charge charge);

    /** Makes sure that nothing is taken of what was {@link CaptureAnswer.Opened}, unless it is too late for that. */
    CaptureAnswer cancel(String reference);

    /** How the customer completes the payment, while the provider waits for that. */
    Optional<NextAction> authentication(String reference);

    /**
     * Gives back so much of a capture, once for each key. The result is {@code WITHDRAWN} if {@link #look} shows a
     * dispute that blocks refunds, or other refunds that leave less than the amount.
     */
    Refund refund(String key, String captureReference, Money amount);

    /**
     * Like {@link #refund(String, String, Money)}, but also {@code WITHDRAWN} if the basis is outdated. Override it to
     * store the basis's units with the refund, by which a return is recognized after a restore.
     */
    default Refund refund(String key, String captureReference, Money amount, RefundBasis basis) {
        Returns known = look(captureReference);
        return known.refund(key)
                .orElseGet(() -> basis.isOutdatedBy(known)
                        ? new Refund(key, amount, Refund.RefundStatus.WITHDRAWN, null)
                        : refund(key, captureReference, amount));
    }

    /** Returns the mode of the payments that are captured now, or null if the provider has no modes. */
    default @Nullable Mode mode() {
        return null;
    }

    /** What has become of a capture, also behind our back. Changes nothing. */
    Returns look(String captureReference);

    /** False only if the provider's records are in this service's database, so that a restore cannot separate the two. */
    default boolean isExternal() {
        return true;
    }

    /**
     * Returns the way to find payments that a restore lost. Without one, the payment of an order that is older than
     * {@link ProviderTerms#keysValidFor} is held for an operator.
     */
    default Optional<PaymentRecords> records() {
        return Optional.empty();
    }
}
