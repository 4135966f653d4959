package dev.warren.payments.provider.simulated;

import dev.warren.events.Provider;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderChoice;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.exceptions.ConfigurationException;
import jakarta.inject.Singleton;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Keeps a shop from confirming unpaid orders by mistake. The provider's bean decides, because the setting may select none. */
@Singleton
public final class SimulatedPayments {

    private final boolean areInUse;
    private final @Nullable Provider chosen;
    private final boolean isSecured;
    private final boolean hasStripeKey;

    SimulatedPayments(
            PaymentProvider provider,
            ProviderChoice choice,
            @Value("${micronaut.security.enabled:false}") boolean isSecured,
            @Value("${payments.stripe.key:}") String stripeKey) {
        this.areInUse = provider instanceof SimulatedProvider;
        this.chosen = choice.provider();
        this.isSecured = isSecured;
        this.hasStripeKey = !stripeKey.isBlank();
    }

    public boolean areInUse() {
        return areInUse;
    }

    /** @throws ConfigurationException if payments would be simulated in a shop that may be meant to take money */
    public void checkAtStartup() {
        if (areInUse && chosen != null && chosen != Provider.SIMULATED) {
            throw new ConfigurationException(
                    ("PROVIDER_MISSING: payments.provider is %s, but the PaymentProvider bean in use is the simulated"
                                    + " one, which takes no money. Add a @Primary bean for that provider; see"
                                    + " the Javadoc of PaymentProvider")
                            .formatted(chosen.name().toLowerCase(Locale.ROOT)));
        }
        if (areInUse && chosen == null && (isSecured || hasStripeKey)) {
            throw new ConfigurationException(("PROVIDER_NOT_CHOSEN: payments.provider is not set, although %s. Set"
                            + " PAYMENTS_PROVIDER=stripe to take payments, or PAYMENTS_PROVIDER=simulated to confirm orders without any money")
                    .formatted(hasStripeKey ? "payments.stripe.key is" : "security is on"));
        }
    }
}
