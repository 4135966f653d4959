package dev.warren.system.prices;

import dev.warren.events.ExactRate;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Type;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes tax rates as percentages. */
final class Rates {
    private static final Pattern NUMBER = Pattern.compile("'?(\\d{1,3}(?:[.,]\\d{1,15})?) ?(%)?");
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private Rates() {}

    /** A spreadsheet rounds a percentage to two decimals when it saves CSV, unless an apostrophe makes it text. */
    static String write(ExactRate rate) {
        return (rate.normalized().value().scale() > 4 ? "'" : "") + percentage(rate);
    }

    static String percentage(ExactRate rate) {
        return rate.value().movePointRight(2).stripTrailingZeros().toPlainString() + "%";
    }

    /**
     * Reads a cell of a column that is known to hold percentages, so the percent sign is optional.
     *
     * @return null for an empty cell
     * @throws IllegalArgumentException if the cell is not clearly a percentage, or no order could have it
     */
    static @Nullable ExactRate read(Cell cell) {
        if (cell.text().isEmpty()) {
            return null;
        }
        Matcher number = NUMBER.matcher(cell.plain());
        if (!number.matches()) {
            throw refused(cell, " Correct it, or pass the column's heading to --ignore-column.");
        }
        var shown = new BigDecimal(number.group(1).replace(',', '.'));
        boolean hasSign = number.group(2) != null;
        BigDecimal percent = cell.type() == Type.NUMBER ? unrounded(cell, shown, hasSign) : shown;
        // Even below a percent sign, 0.19 is more likely a fraction than a rate of 0.19 %.
        if (!hasSign && percent.signum() != 0 && percent.compareTo(BigDecimal.ONE) < 0) {
            throw refused(
                    cell,
                    " It can mean %s or %s%%, so write the one that you mean."
                            .formatted(
                                    percent.movePointRight(2)
                                                    .stripTrailingZeros()
                                                    .toPlainString() + "%",
                                    percent.toPlainString()));
        }
        if (percent.signum() < 0
                || percent.compareTo(HUNDRED) >= 0
                || percent.stripTrailingZeros().scale() > 4) {
            throw refused(cell, " It must be from 0 to below 100, and have at most four decimals.");
        }
        return new ExactRate(percent.movePointLeft(2).stripTrailingZeros());
    }

    /** A workbook shows 0.08875 as 8.88%. Its percent sign can also be literal text, which scales nothing. */
    private static BigDecimal unrounded(Cell cell, BigDecimal shown, boolean hasSign) {
        var stored = new BigDecimal(cell.stored());
        BigDecimal scaled = stored.movePointRight(2);
        return hasSign && scaled.setScale(shown.scale(), RoundingMode.HALF_UP).compareTo(shown) == 0 ? scaled : stored;
    }

    private static IllegalArgumentException refused(Cell cell, String advice) {
        return new IllegalArgumentException(
                "tax_rate must be a percentage such as 19%% but was \"%.200s\".%s".formatted(cell.text(), advice));
    }
}
