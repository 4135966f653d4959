package dev.warren.payments.provider.simulated;

import dev.warren.events.Provider;
import dev.warren.payments.provider.PaymentProvider;
import dev.warren.payments.provider.ProviderChoice;
import io.micronaut.context.annotation.Value;
import io.micronaut.context.exceptions.ConfigurationException;
import jakarta.inject.Singleton;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a shop from confirming unpaid orders by mistake. The provider's bean decides, because the setting may select none. */
@Singleton
public final class SimulatedPayments {

    private static final Logger log = LoggerFactory.getLogger(SimulatedPayments.class);

    private final boolean areInUse;
    private final Provider chosen;
    private final boolean isSecured;

    SimulatedPayments(
            PaymentProvider provider,
            ProviderChoice choice,
            @Value("${micronaut.security.enabled:false}") boolean isSecured) {
        this.areInUse = provider instanceof SimulatedProvider;
        this.chosen = choice.provider();
        this.isSecured = isSecured;
    }

    public boolean areInUse() {
        return areInUse;
    }

    /**
     * Warns if a secured shop simulates its payments.
     *
     * @throws ConfigurationException if the simulated provider would take the place of the chosen one
     */
    public void checkAtStartup() {
        if (areInUse && chosen != Provider.SIMULATED) {
            throw new ConfigurationException(
                    ("PROVIDER_MISSING: payments.provider is %s, but the PaymentProvider bean in use is the simulated"
                                    + " one, which takes no money. Add a @Primary bean for that provider; see"
                                    + " docs/shop/payments.md#add-another-provider")
                            .formatted(chosen.name().toLowerCase(Locale.ROOT)));
        }
        if (areInUse && isSecured) {
            log.warn("Payments are simulated, so orders are confirmed without any money. Set payments.provider before"
                    + " you go live; see docs/operations/go-live.md");
        }
    }
}
