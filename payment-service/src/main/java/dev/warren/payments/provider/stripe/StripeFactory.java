package dev.warren.payments.provider.stripe;

import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderTerms;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Primary;
import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.time.Clock;

/** Puts Stripe in the place of the simulated provider. */
@Factory
@Requires(property = "payments.provider", pattern = "(?i)stripe")
final class StripeFactory {

    @Singleton
    StripeEvents events(StripeSettings settings, ProviderTerms terms, Clock clock) {
        var events = new StripeEvents(new StripeApi(settings, terms.callTimeout()), settings, clock);
        StripePermissions.require(events.api());
        return events;
    }

    @Primary
    @Singleton
    PaymentProvider provider(StripeEvents events) {
        return new StripeProvider(events.api(), events.settings());
    }
}
