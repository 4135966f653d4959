package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Type;
import java.util.regex.Pattern;

/**
 * Writes SKUs so that a spreadsheet keeps them as text, and reads them back. An apostrophe protects a SKU that would
 * become a formula, a number or a date, that would lose a space at either end, or that looks like the label of a total.
 * The names of articles are protected in the same way.
 */
final class Skus {
    private static final String BLANK = "[\\p{Z}\\p{Cf}]";
    private static final String FORMULA = "[=+\\-@＝＋－＠']";
    private static final Pattern STARTS_UNSAFELY = Pattern.compile(FORMULA + "|" + BLANK);
    private static final Pattern ENDS_UNSAFELY = Pattern.compile(BLANK + "'*\\z");
    /** A spreadsheet that splits at another separator starts a cell there, and some disregard the quotes. */
    private static final String INNER_CELL = "([;|])(?=[ \"]*" + FORMULA + ")";

    private static final Pattern ESCAPED_INNER_CELL = Pattern.compile("([;|])'(?=[ \"]*" + FORMULA + ")");

    private static final Pattern CONVERTIBLE = Pattern.compile(
            "(?iu)true|false|wahr|falsch|vrai|faux|#.*|(?=.*\\d)(?:[-+\\d\\p{Sc} .,:/%%()]|(?<=\\d)[ET](?=[-+\\d])|[AP]M|%s\\p{L}{0,7}+)++"
                    .formatted(Resemblance.MONTH));
    /** A spreadsheet shows and saves such a number unchanged. */
    private static final Pattern SHORT_INTEGER = Pattern.compile("[1-9]\\d{0,10}");

    private static final Pattern ROUNDED = Pattern.compile("\\d([.,]\\d+)?E\\+\\d\\d");

    private Skus() {}

    /** Returns the SKU as a field of a CSV file. */
    static String write(String sku) {
        String text = (needsApostrophe(sku) ? "'" : "")
                + sku.replaceAll(INNER_CELL, "$1'")
                + (ENDS_UNSAFELY.matcher(sku).find() ? "'" : "");
        return text.matches("[\\p{L}\\p{N}_./-]+") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }

    /** @throws IllegalArgumentException if a spreadsheet has converted the SKU, so that the original is lost */
    static String read(Cell cell) {
        String text = cell.text();
        if (cell.type() == Type.DATE
                || (cell.type() == Type.NUMBER && cell.stored().length() > 15)
                || ROUNDED.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "sku must be text but was converted to \"%s\". Format the column as text and enter the SKU again."
                            .formatted(text));
        }
        return unescape(text);
    }

    /** Removes the apostrophes that {@link #write} adds. */
    static String unescape(String field) {
        String text = ESCAPED_INNER_CELL.matcher(field).replaceAll("$1");
        if (text.endsWith("'") && ENDS_UNSAFELY.matcher(text).find()) {
            text = text.substring(0, text.length() - 1);
        }
        return text.startsWith("'") && needsApostrophe(text.substring(1)) ? text.substring(1) : text;
    }

    private static boolean needsApostrophe(String sku) {
        return STARTS_UNSAFELY.matcher(sku).lookingAt()
                || Totals.canBeLabel(sku)
                || (sku.length() <= 64
                        && CONVERTIBLE.matcher(sku).matches()
                        && !SHORT_INTEGER.matcher(sku).matches());
    }
}
