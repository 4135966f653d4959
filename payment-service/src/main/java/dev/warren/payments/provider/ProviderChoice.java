package dev.warren.payments.provider;

import dev.warren.events.Provider;
import io.micronaut.context.annotation.ConfigurationProperties;
import org.jspecify.annotations.Nullable;

/**
 * The choice of payment provider, under {@code payments}.
 *
 * @param provider the payment provider, {@code simulated} or {@code stripe}. Set the same value for order-service,
 *     which refuses amounts that the provider does not support. It is required if security is on or a Stripe key is
 *     set; otherwise payments are simulated without it
 */
@ConfigurationProperties("payments")
public record ProviderChoice(@Nullable Provider provider) {

    public Provider orSimulated() {
        return provider == null ? Provider.SIMULATED : provider;
    }
}
