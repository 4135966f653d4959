package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Row;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells whether a column clearly holds tax rates, or only may. The first kind is read, and the second stops the import.
 *
 * @param rows the rows of the table that can hold a price
 */
record TaxColumn(String heading, int index, List<Row> rows) {
    static final String TAX =
            "(?:(?:sales)?tax(?:es|e)?|vat|gst|hst|mwst|ust|(?:mehrwert|umsatz)?steuer|tva|iva|btw|moms)";

    private static final Pattern MENTIONS_TAX =
            Pattern.compile("(?i)(?<!\\p{L})" + TAX + "(?!\\p{L})|steuer(?!ung)|mwst|impuesto|impost[ao]");
    private static final Pattern NAMES_RATE = Pattern.compile("rate|sat[sz]|taux|tarief|aliquota");
    private static final Pattern NAMES_TAX_RATE = Pattern.compile(TAX + "(rate|sat[sz])");
    private static final Pattern NAMES_PERCENT = Pattern.compile("(?i)%|percent|pct|prozent");

    /** "Price incl. VAT" and "VAT amount" state that they hold money. */
    private static final Pattern NAMES_MONEY =
            Pattern.compile("price|preis|prix|precio|prezzo|prijs|cost|rrp|amount|betrag|montant|importe|total"
                    + "|\\b(gross|brutto|net(to)?|in[ck]l?|ex[ck]?l?|(in|ex)cluding|with(out)?|zzgl|ohne|hors)\\b");

    private static final Pattern NUMBER = Pattern.compile("'?\\d\\d?([.,]\\d+)?");
    private static final Pattern PERCENTAGE = Pattern.compile("'?[\\d.,]{1,20} ?%|% ?[\\d.,]{1,20}");

    /** Returns whether a number without a percent sign can only be a percentage here, or there is no such number. */
    boolean isClear() {
        List<String> texts = rows.stream().map(this::text).toList();
        List<String> bare = texts.stream().filter(NUMBER.asMatchPredicate()).toList();
        // "VAT 19%" and "Tax rate (€)" head the amounts of a tax.
        boolean isPlain =
                !heading.matches(".*\\d.*") && CurrencySigns.within(heading).isEmpty();
        if (isPlain && NAMES_PERCENT.matcher(heading).find()) {
            return true;
        }
        boolean hasSigns = texts.stream().anyMatch(PERCENTAGE.asPredicate());
        List<String> aboveZero =
                bare.stream().filter(it -> it.matches(".*[1-9].*")).toList();
        if (isPlain && NAMES_RATE.matcher(letters()).find()) {
            // Many systems number their tax classes from 1, and export the number as the rate.
            return aboveZero.isEmpty() || !aboveZero.stream().allMatch(it -> it.matches("[123]"));
        }
        return hasSigns && aboveZero.isEmpty();
    }

    /**
     * Returns the first row whose cell may be a tax rate.
     *
     * @param hasRates whether another column gives the rates, so that a column such as "Tax" holds something else
     */
    Optional<Row> firstRate(boolean hasRates) {
        boolean namesTaxRate = NAMES_TAX_RATE.matcher(letters()).find();
        boolean mentionsTax = namesTaxRate
                || Heading.of(heading).names(Field.TAX_RATE)
                || MENTIONS_TAX.matcher(heading + " " + Heading.words(heading)).find();
        boolean namesRates = NAMES_RATE.matcher(letters()).find()
                || NAMES_PERCENT.matcher(heading).find();
        boolean countsNumbers = mentionsTax
                && (namesRates || !hasRates)
                && (namesTaxRate || !NAMES_MONEY.matcher(Heading.words(heading)).find());
        // A heading that is missing, or in another script, has no letters.
        boolean isUnknown = !hasRates && letters().matches("(rate|satz|taux)?");
        return rows.stream()
                .filter(it -> (countsNumbers && NUMBER.matcher(text(it)).matches())
                        || (mentionsTax && PERCENTAGE.matcher(text(it)).find())
                        || (isUnknown && PERCENTAGE.matcher(text(it)).matches()))
                .findFirst();
    }

    boolean isEmpty() {
        return rows.stream().allMatch(it -> text(it).isEmpty());
    }

    private String letters() {
        return Heading.of(heading).letters();
    }

    private String text(Row row) {
        return row.cell(index).plain();
    }
}
