package dev.warren.events;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/**
 * The supported payment providers and the amounts that each accepts. An order is rejected if the provider could not
 * charge its total.
 *
 * @since 0.1.0
 */
public enum Provider {
    SIMULATED,
    STRIPE;

    private static final Map<String, BigDecimal> LEAST = Map.of(
            "EUR",
            new BigDecimal("0.50"),
            "USD",
            new BigDecimal("0.50"),
            "GBP",
            new BigDecimal("0.30"),
            "JPY",
            new BigDecimal("50"));

    /**
     * Returns why the provider cannot charge the amount, or an empty result if it can. The reason is a phrase that
     * follows a field name in a sentence. This checks the provider's minimum charge in addition to the rules of
     * {@link #refuses}.
     */
    public Optional<String> refusesCharge(Money amount) {
        BigDecimal least = LEAST.getOrDefault(amount.getCurrencyUnit().getCode(), BigDecimal.ZERO);
        return this == STRIPE && amount.getAmount().compareTo(least) < 0
                ? Optional.of("must be at least %s for Stripe but was %s".formatted(least, amount))
                : refuses(amount);
    }

    /**
     * Returns why the provider can neither charge nor refund the amount, or an empty result if it can. An amount that
     * the provider cannot represent exactly is refused and never rounded.
     */
    public Optional<String> refuses(Money amount) {
        if (this == SIMULATED) {
            return Optional.empty();
        }
        boolean isExact = amount.getAmountMinorLong() % step(amount.getCurrencyUnit()) == 0;
        String rule = switch (amount.getCurrencyUnit().getCode()) {
            case "IQD", "LYD", "CLF" -> "must be in another currency";
            case "MGA" -> isExact ? null : "must be a whole number";
            default -> isExact ? null : "must have 0 as its third decimal";
        };
        return Optional.ofNullable(rule).map(it -> it + " for Stripe but was " + amount);
    }

    /** Returns the number of minor units of which every amount at the provider is a multiple. */
    public long step(CurrencyUnit currency) {
        if (this == SIMULATED) {
            return 1;
        }
        if (currency.getCode().equals("MGA")) {
            return 100;
        }
        return currency.getDecimalPlaces() == 3 ? 10 : 1;
    }
}
