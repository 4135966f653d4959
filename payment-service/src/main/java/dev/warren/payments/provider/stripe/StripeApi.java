package dev.warren.payments.provider.stripe;

import com.stripe.Stripe;
import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.net.HttpClient;
import com.stripe.net.RequestOptions;
import com.stripe.net.StripeResponse;
import com.stripe.service.V1Services;
import dev.warren.edge.support.Causes;
import dev.warren.payments.provider.OutcomeUnknownException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls Stripe within its rate limits and with idempotency keys, and classifies its errors. Thread-safe. */
public final class StripeApi {
    private static final Logger log = LoggerFactory.getLogger(StripeApi.class);

    private final V1Services services;

    static {
        // The library writes the indexes of lists and the times of signatures with the digits of the default locale.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        // Otherwise each request also reports the duration of an earlier one to Stripe.
        Stripe.enableTelemetry = false;
    }

    interface Write<T> {
        T under(RequestOptions key) throws StripeException;
    }

    /** @param http the way to Stripe */
    public StripeApi(StripeSettings settings, Duration timeout, HttpClient http) {
        StripeSettings.require(settings.key() != null, "key must be set when payments.provider is stripe");
        int millis = (int) timeout.toMillis();
        services = StripeClient.builder()
                .setApiKey(settings.key())
                .setApiBase(settings.url())
                .setConnectTimeout(millis)
                .setReadTimeout(millis)
                .setMaxNetworkRetries(0)
                .setHttpClient(http)
                .build()
                .v1();
    }

    public StripeApi(StripeSettings settings, Duration timeout) {
        this(settings, timeout, new StripeHttp(settings.requestsPerSecond()));
    }

    public V1Services v1() {
        return services;
    }

    static <T> T write(String key, Write<T> write) throws StripeException {
        return write.under(RequestOptions.builder().setIdempotencyKey(key).build());
    }

    /**
     * A key that was answered with a 500 is answered so for a day. This takes another then, and is only for what the state of the intent keeps
     * from moving money twice.
     */
    static <T> T insist(String key, Write<T> write) throws StripeException {
        try {
            return write(key, write);
        } catch (StripeException e) {
            if (!isStoredFailure(e)) {
                throw e;
            }
            return write(key + "-" + UUID.randomUUID(), write);
        }
    }

    static boolean isStoredFailure(StripeException e) {
        return status(e) >= 500
                && e.getStripeError() != null
                && isReplayed(e.getStripeError().getLastResponse());
    }

    static boolean isReplayed(StripeResponse response) {
        return response.headers().firstValue("Idempotent-Replayed").isPresent();
    }

    /** Stripe's specification allows the metadata of an object to be null. */
    static @Nullable String metadata(@Nullable Map<String, String> metadata, String key) {
        return metadata == null ? null : metadata.get(key);
    }

    /** Returns if Stripe has understood the request and has not done it. */
    static void requireRefusal(StripeException e, String about) throws StripeException {
        if (!isRefusal(e)) {
            throw e;
        }
        if (status(e) != 400 || "payment_intent_unexpected_state".equals(e.getCode())) {
            log.info("{}: {}", about, describe(e));
        } else {
            log.error(
                    "STRIPE_REFUSED: {}: {} (parameter: {})",
                    about,
                    describe(e),
                    e.getStripeError().getParam());
        }
    }

    static boolean isRefusal(StripeException e) {
        return Set.of(400, 402, 404).contains(status(e))
                && e.getStripeError() != null
                && !"idempotency_error".equals(e.getStripeError().getType())
                && !"rate_limit".equals(e.getCode());
    }

    static boolean isAboutKey(StripeException e) {
        return status(e) == 401 || status(e) == 403;
    }

    public static OutcomeUnknownException unknown(StripeException e) {
        return new OutcomeUnknownException(
                (isAboutKey(e) ? "STRIPE_KEY_REFUSED: check payments.stripe.key and its permissions; " : "")
                        + describe(e));
    }

    /** Never the library's message: it may quote the key or a whole intent, with its client secret. */
    static String describe(StripeException e) {
        return status(e) == 0
                ? "Stripe did not respond (%s)".formatted(Causes.kind(Causes.deepest(e)))
                : "Stripe returned %s %s for request %s"
                        .formatted(
                                status(e), Objects.requireNonNullElse(e.getCode(), "without a code"), e.getRequestId());
    }

    private static int status(StripeException e) {
        return Objects.requireNonNullElse(e.getStatusCode(), 0);
    }

    static long minor(Money amount) {
        return amount.getAmount()
                .movePointRight(decimals(amount.getCurrencyUnit()))
                .longValueExact();
    }

    public static Money money(long minor, String currency) {
        var unit = CurrencyUnit.of(currency.toUpperCase(Locale.ROOT));
        return Money.of(unit, BigDecimal.valueOf(minor, decimals(unit)), RoundingMode.UNNECESSARY);
    }

    /** Where Stripe differs from ISO 4217. */
    private static int decimals(CurrencyUnit currency) {
        return switch (currency.getCode()) {
            case "ISK", "UGX" -> 2;
            case "MGA" -> 0;
            default -> currency.getDecimalPlaces();
        };
    }
}
