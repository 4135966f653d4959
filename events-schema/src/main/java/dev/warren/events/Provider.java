package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;
import org.joda.money.Money;

/** Who takes the money, and which amounts they take: an order that could not be paid is not placed. */
@API(status = STABLE)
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

    /** Why so much cannot be charged, worded to follow the name of a field. */
    public Optional<String> refusesCharge(Money amount) {
        BigDecimal least = LEAST.getOrDefault(amount.getCurrencyUnit().getCode(), BigDecimal.ZERO);
        return this == STRIPE && amount.getAmount().compareTo(least) < 0
                ? Optional.of("must be at least %s for Stripe but was %s".formatted(least, amount))
                : refuses(amount);
    }

    /** Why so much can be neither charged nor refunded: nothing is rounded. */
    public Optional<String> refuses(Money amount) {
        if (this == SIMULATED) {
            return Optional.empty();
        }
        int decimals = amount.getAmount().stripTrailingZeros().scale();
        String rule = switch (amount.getCurrencyUnit().getCode()) {
            case "IQD", "LYD", "CLF" -> "must be in another currency";
            case "MGA" -> decimals > 0 ? "must be a whole number" : null;
            default -> decimals > 2 ? "must have 0 as its third decimal" : null;
        };
        return Optional.ofNullable(rule).map(it -> it + " for Stripe but was " + amount);
    }
}
