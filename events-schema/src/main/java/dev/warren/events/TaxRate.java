package dev.warren.events;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A tax rate as a fraction, at least 0 and less than 1, with at most four decimals. {@link #toString()} returns the
 * form that is used in JSON, such as {@code 0.19}. Equality includes the scale, so {@code 0.1} does not equal
 * {@code 0.10}.
 *
 * @since 0.1.0
 */
public record TaxRate(BigDecimal value) {

    private static final Pattern DECIMAL = Pattern.compile("0(\\.[0-9]{1,4})?");

    /** The rate of an item that has no tax, or whose rate is unknown. */
    public static final TaxRate ZERO = new TaxRate(BigDecimal.ZERO);

    public TaxRate {
        Checks.present("value", value);
        if (!DECIMAL.matcher(value.toPlainString()).matches()) {
            throw new InvalidFieldException("value", rule() + Checks.shown(value.toPlainString()));
        }
    }

    /**
     * Parses a rate such as {@code 0.19}.
     *
     * @throws InvalidFieldException if the text is not a decimal from 0 to 0.9999 with at most four decimals
     */
    public static TaxRate parse(@Nullable String text) {
        if (text == null || !DECIMAL.matcher(text).matches()) {
            throw new InvalidFieldException("TaxRate", rule() + Checks.shown(text));
        }
        return new TaxRate(new BigDecimal(text));
    }

    private static String rule() {
        return "must be a decimal below 1 with at most four decimals such as \"0.19\" but was ";
    }

    @Override
    public String toString() {
        return value.toPlainString();
    }
}
