package dev.warren.payments.provider.stripe;

import dev.warren.edge.support.Ranges;
import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.exceptions.ConfigurationException;
import io.micronaut.core.bind.annotation.Bindable;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The Stripe account, under {@code payments.stripe}. These settings apply only if the provider is Stripe.
 *
 * @param key the API key, preferably a restricted key. The service checks its permissions at each start, which leaves
 *     three harmless 404 responses in Stripe's log. If Stripe is unavailable, it starts anyway
 * @param webhookSecret the signing secret of the webhook endpoint; if unset, webhooks are refused and the service polls
 *     Stripe for changes
 * @param live whether to use live mode, which moves real money; the key must belong to the same mode
 * @param returnUrl the URL of the shop page to which customers return after they authenticate a payment
 * @param url the base URL of the Stripe API
 * @param requestsPerSecond the maximum request rate of one instance, 1 to 10,000. The default is Stripe's limit for
 *     one endpoint, so divide it by the number of instances
 * @param sweepInterval how often the service polls Stripe for events in case a webhook was lost, 1 s to 1 h. After a
 *     start, it reads those of the last 30 days. A payment that waits is also read at least once an hour
 */
@ConfigurationProperties("payments.stripe")
public record StripeSettings(
        @Nullable String key,
        @Nullable String webhookSecret,
        @Bindable(defaultValue = "false") boolean live,
        @Nullable String returnUrl,
        @Bindable(defaultValue = "https://api.stripe.com") String url,
        @Bindable(defaultValue = "25") int requestsPerSecond,
        @Bindable(defaultValue = "5m") Duration sweepInterval) {

    public StripeSettings {
        String mode = live ? "live" : "test";
        require(
                key == null || key.matches("[rs]k_" + mode + "_[A-Za-z0-9]+"),
                "key must be rk_%1$s_ or sk_%1$s_ followed by letters and digits, because payments.stripe.live is %2$s"
                        .formatted(mode, live));
        require(
                webhookSecret == null || webhookSecret.matches("whsec_\\S+"),
                "webhook-secret must begin with whsec_ and contain no whitespace");
        require(
                key == null || returnUrl != null && returnUrl.matches("[a-z][a-z0-9+.-]*://\\S+"),
                "return-url must be the URL of a page of the shop but was " + returnUrl);
        require(
                url.matches("https://[^/\\s]+") || !live && url.matches("http://[^/\\s]+"),
                "url must be https://HOST, or in test mode http://HOST, but was " + url);
        Ranges.require("payments.stripe.requests-per-second", requestsPerSecond, 1, 10_000);
        Ranges.require("payments.stripe.sweep-interval", sweepInterval, Duration.ofSeconds(1), Duration.ofHours(1));
    }

    static void require(boolean isSo, String rule) {
        if (!isSo) {
            throw new ConfigurationException("STRIPE_SETTINGS: payments.stripe." + rule);
        }
    }

    @Override
    public String toString() {
        return "Stripe at " + url;
    }
}
