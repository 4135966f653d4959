package dev.warren.payments.provider;

import dev.warren.events.Provider;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.bind.annotation.Bindable;

/**
 * Under {@code payments}.
 *
 * @param provider who takes the money; order-service is told the same, and refuses amounts that they do not take
 */
@ConfigurationProperties("payments")
public record ProviderChoice(
        @Bindable(defaultValue = "simulated") Provider provider) {}
