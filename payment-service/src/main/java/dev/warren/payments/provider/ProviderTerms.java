package dev.warren.payments.provider;

import dev.warren.edge.support.Ranges;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;
import java.time.Duration;

/**
 * Timeouts and retries of calls to the payment provider, under {@code payments.provider}.
 *
 * @param callTimeout the timeout for one call to the provider
 * @param slack the time allowed after {@code call-timeout} for storing the result; after that, the call counts as lost
 *     and is retried
 * @param firstBackOff the delay before the first retry of a call whose outcome is unknown; it doubles with each further
 *     retry
 * @param longestBackOff the maximum delay between such retries
 * @param keysValidFor how long after the first call an idempotency key may be reused. Keep it safely below the time for
 *     which the provider stores keys, which is 24 hours for most providers
 * @param customerWait how long a customer may take to authenticate or to choose another payment method, 1 s to 24 h. It
 *     begins again with each new action, and extends the order's deadline
 * @param bankWait how long a bank may take to settle a payment, and a customer to pay a voucher or to verify
 *     microdeposits, 1 s to 60 d. About a minute later, an order that still waits for the bank is cancelled
 */
@ConfigurationProperties("payments.provider")
public record ProviderTerms(
        @Bindable(defaultValue = "8s") Duration callTimeout,
        @Bindable(defaultValue = "4s") Duration slack,
        @Bindable(defaultValue = "200ms") Duration firstBackOff,
        @Bindable(defaultValue = "30s") Duration longestBackOff,
        @Bindable(defaultValue = "23h") Duration keysValidFor,
        @Bindable(defaultValue = "15m") Duration customerWait,
        @Bindable(defaultValue = "21d") Duration bankWait) {

    private static final int MOST_DOUBLINGS = 20;

    public ProviderTerms {
        Ranges.require("payments.provider.call-timeout", callTimeout, Duration.ofMillis(100), Duration.ofMinutes(5));
        Ranges.require("payments.provider.slack", slack, Duration.ofMillis(100), Duration.ofMinutes(5));
        Ranges.require("payments.provider.first-back-off", firstBackOff, Duration.ofMillis(1), Duration.ofMinutes(1));
        Ranges.require("payments.provider.longest-back-off", longestBackOff, firstBackOff, Duration.ofHours(1));
        Ranges.require("payments.provider.keys-valid-for", keysValidFor, Duration.ofMinutes(1), Duration.ofDays(30));
        Ranges.require("payments.provider.customer-wait", customerWait, Duration.ofSeconds(1), Duration.ofHours(24));
        Ranges.require("payments.provider.bank-wait", bankWait, Duration.ofSeconds(1), Duration.ofDays(60));
    }

    /** How long a call may stay unanswered before it is made again. */
    public Duration callWindow() {
        return callTimeout.plus(slack);
    }

    /** @param attempts how many calls ended without a certain outcome, from 1 */
    public Duration backOff(int attempts) {
        var pause = firstBackOff.multipliedBy(1L << Math.min(attempts - 1, MOST_DOUBLINGS));
        return pause.compareTo(longestBackOff) < 0 ? pause : longestBackOff;
    }
}
