package dev.warren.payments.provider.stripe;

import dev.warren.messaging.Settings;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The account at Stripe, under {@code payments.stripe}; read only if that is the provider.
 *
 * @param key the API key, best a restricted one
 * @param webhookSecret the signing secret of the endpoint; without it webhooks are refused, and news come by asking
 * @param live whether real money moves; the key must be of that mode
 * @param returnUrl the page of the shop that customers come back to once they have authenticated
 * @param url where the API is
 * @param requestsPerSecond what one instance asks at most, 1 to 10,000; without it Stripe's limit, 100 live and 25 otherwise
 * @param sweepInterval how often Stripe is asked for news whose webhook may be lost, 1 s to 1 h
 */
@ConfigurationProperties("payments.stripe")
public record StripeSettings(
        @Nullable String key,
        @Nullable String webhookSecret,
        @Bindable(defaultValue = "false") boolean live,
        @Nullable String returnUrl,
        @Bindable(defaultValue = "https://api.stripe.com") String url,
        @Nullable Integer requestsPerSecond,
        @Bindable(defaultValue = "5m") Duration sweepInterval) {

    public StripeSettings {
        String mode = live ? "live" : "test";
        require(
                key == null || key.matches("[rs]k_" + mode + "_[A-Za-z0-9]+"),
                "key must be rk_%1$s_ or sk_%1$s_ with letters and digits, as payments.stripe.live is %2$s"
                        .formatted(mode, live));
        require(
                webhookSecret == null || webhookSecret.matches("whsec_\\S+"),
                "webhook-secret must begin with whsec_ and hold no blanks");
        require(
                key == null || returnUrl != null && returnUrl.matches("[a-z][a-z0-9+.-]*://\\S+"),
                "return-url must be the URL of a page of the shop but was " + returnUrl);
        require(
                url.matches("https://[^/\\s]+") || !live && url.matches("http://[^/\\s]+"),
                "url must be https://HOST, or in test mode http://HOST, but was " + url);
        if (requestsPerSecond != null) {
            Settings.between("payments.stripe.requests-per-second", requestsPerSecond, 1, 10_000);
        }
        Settings.between("payments.stripe.sweep-interval", sweepInterval, Duration.ofSeconds(1), Duration.ofHours(1));
    }

    static void require(boolean isSo, String rule) {
        if (!isSo) {
            throw new ConfigurationException("STRIPE_SETTINGS: payments.stripe." + rule);
        }
    }

    int rate() {
        return Objects.requireNonNullElse(requestsPerSecond, live ? 100 : 25);
    }

    @Override
    public String toString() {
        return "Stripe at " + url;
    }
}
