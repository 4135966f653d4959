package dev.warren.system.reconcile;

import dev.warren.local.errors.LocalException;
import dev.warren.payments.provider.stripe.StripeReader;
import dev.warren.payments.provider.stripe.StripeSettings;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.convert.ConversionService;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** Finds the Stripe account in the environment variables of payment-service. */
public final class StripeAccount {

    /** The rest of the rate limit stays with payment-service, which may be taking payments. */
    private static final int SHARE_OF_RATE = 5;

    private final Map<String, String> variables;

    public StripeAccount(Map<String, String> variables) {
        this.variables = variables;
    }

    /** Returns the name of the provider in lowercase, or the empty string if none is set. */
    public String provider() {
        return text("PAYMENTS_PROVIDER", "").toLowerCase(Locale.ROOT);
    }

    /** @throws LocalException {@code STRIPE_SETTINGS} if the provider is not Stripe, or a setting is missing or invalid */
    public StripeReader reader(Clock clock) {
        String key = text("PAYMENTS_STRIPE_KEY", "");
        if (!provider().equals("stripe") || key.isEmpty()) {
            throw new LocalException(
                    "STRIPE_SETTINGS",
                    "Stripe's records can be read only with PAYMENTS_PROVIDER=stripe and PAYMENTS_STRIPE_KEY, as"
                            + " payment-service has them. PAYMENTS_PROVIDER is %s, and the key is %s."
                                    .formatted(
                                            provider().isEmpty() ? "not set" : provider(),
                                            key.isEmpty() ? "not set" : "set"));
        }
        String url = text("PAYMENTS_STRIPE_URL", "https://api.stripe.com");
        try {
            // No customer is sent to the return URL, but the settings require one.
            return new StripeReader(
                    new StripeSettings(
                            key,
                            null,
                            value("PAYMENTS_STRIPE_LIVE", "false", Boolean.class),
                            url,
                            url,
                            Math.max(
                                    1,
                                    value("PAYMENTS_STRIPE_REQUESTS_PER_SECOND", "25", Integer.class) / SHARE_OF_RATE),
                            value("PAYMENTS_STRIPE_SWEEP_INTERVAL", "5m", Duration.class)),
                    clock,
                    Thread::sleep);
        } catch (ConfigurationException e) {
            throw new LocalException(
                    "STRIPE_SETTINGS", String.valueOf(e.getMessage()).replaceFirst("^STRIPE_SETTINGS: ", ""), e);
        }
    }

    private <T> T value(String name, String otherwise, Class<T> type) {
        String text = text(name, otherwise);
        return ConversionService.SHARED
                .convert(text, type)
                .orElseThrow(() -> new LocalException("STRIPE_SETTINGS", "%s cannot be %s".formatted(name, text)));
    }

    private String text(String name, String otherwise) {
        String text = variables.getOrDefault(name, "").strip();
        return text.isEmpty() ? otherwise : text;
    }
}
