package dev.warren.events;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A tax rate as a fraction, at least 0 and less than 1, with at most six decimals, such as {@code 0.08875}. Equality
 * includes the scale, so compare {@link #normalized()} rates.
 *
 * @since 0.1.0
 */
public record ExactRate(BigDecimal value) {

    private static final Pattern DECIMAL = Pattern.compile("0(\\.[0-9]{1,6})?");
    private static final String RULE = "must be a decimal below 1 with at most six decimals such as \"0.19\" but was ";
    private static final int DECIMALS_OF_ITEMS = 4;

    public static final ExactRate ZERO = new ExactRate(BigDecimal.ZERO);

    public ExactRate {
        Checks.present("value", value);
        if (!DECIMAL.matcher(value.toPlainString()).matches()) {
            throw new InvalidFieldException("value", RULE + Checks.shown(value.toPlainString()));
        }
    }

    /**
     * Parses a rate such as {@code 0.19}.
     *
     * @throws InvalidFieldException if the text is not a decimal below 1 with at most six decimals
     */
    public static ExactRate parse(@Nullable String text) {
        if (text == null || !DECIMAL.matcher(text).matches()) {
            throw new InvalidFieldException("ExactRate", RULE + Checks.shown(text));
        }
        return new ExactRate(new BigDecimal(text));
    }

    /** Returns the rate without trailing zeros. */
    public ExactRate normalized() {
        return new ExactRate(value.stripTrailingZeros());
    }

    /** Returns the rate for an {@link OrderItem}. One that needs a fifth decimal becomes unknown, and is not rounded. */
    public TaxRate forItem() {
        BigDecimal rate = value.scale() <= DECIMALS_OF_ITEMS ? value : value.stripTrailingZeros();
        return rate.scale() <= DECIMALS_OF_ITEMS ? new TaxRate(rate) : TaxRate.ZERO;
    }

    @Override
    public String toString() {
        return value.toPlainString();
    }
}
