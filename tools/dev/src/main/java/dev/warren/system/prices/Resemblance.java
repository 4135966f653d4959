package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.joda.money.CurrencyUnit;

/**
 * Evidence that a column contains dates or prices. One cell suffices, because a sale often covers few articles.
 *
 * @param row the first row with such a value
 */
record Resemblance(boolean isDate, Row row) {
    /** The beginnings of month names in the languages whose headings are recognized. */
    static final String MONTH = "(?:jan|ene|gen|f[eé][bv]|m[aä]r|mrt|a[pbv]r|ma[yig]|mei|ju[nli]|giu|lug|aug|ago|ao[uû]"
            + "|se[pt]|o[ckt]t|nov|d[eéi][cz])";

    private static final Pattern DATE = Pattern.compile("""
            (?xiu) (?<![\\d.-]) (?: (?:19|20)\\d\\d [-/.年년] \\s? \\d\\d? [-/.月월] \\s? \\d\\d?
                                  | \\d\\d? [-/.] \\s? \\d\\d? [-/.] \\s? (?:19|20)?\\d\\d ) (?!\\d)
            | ^ \\d\\d? (?: / \\d\\d? | \\. \\d\\d? \\. ) $
            | ^ 20\\d\\d (?: -? [01]\\d -? [0-3]\\d (?:T.*)? | - W? \\d\\d ) $
            | \\b \\d\\d? (?:st|nd|rd|th|er|\\sde)? [-/.\\s]* %1$s \\p{L}{0,7} (?: \\.? $ | [-/.,\\s]* (?:de\\s)? \\d\\d )
            | \\b %1$s \\p{L}{0,7} [-/.\\s]+ \\d\\d? (?:st|nd|rd|th)? ,? \\s+ \\d{4}
            | ^ %1$s \\p{L}{0,7} [-/.\\s]+ \\d{1,4} $
            """.formatted(MONTH));
    /** A spreadsheet's day number or a Unix time, from 2020 to about 2050. */
    private static final Pattern DATE_AS_NUMBER = Pattern.compile("(4[4-9]|5[0-4])\\d{3}|(1[6-9]|2[0-4])\\d{8}(000)?");

    private static final Pattern DATE_HEADING =
            Pattern.compile("dat(e|um)|valid|effective|expir|start|until|gue?ltig|(from|to|end|ends)$");
    private static final String UNIT = CurrencyUnit.registeredCurrencies().stream()
            .map(CurrencyUnit::getCode)
            .collect(Collectors.joining("|", "(?:[A-Z]{0,2}\\p{Sc}|円|zł|kr|Kč|", ")"));
    private static final Pattern PRICE = Pattern.compile(
            "-?[\\d.,'’ ]*\\d[.,](\\d{1,4}|-)|%1$s ?-?\\d[\\d.,'’ ]*|-?\\d[\\d.,'’ -]*%1$s".formatted(UNIT));
    private static final Pattern PRICE_HEADING = Pattern.compile(
            "price|preis|prix|precio|prezzo|prijs|amount|cost|sale|special|offer|promo|discount|rabatt|aktion|angebot|msrp|rrp");

    private static final Pattern MEASURE_HEADING = Pattern.compile(
            "weight|gewicht|poids|^peso|^(kg|g|lbs?|oz|cm|mm|ml)$|length|width|height|depth|l[ae]e?nge|breite|hoe?he|longueur|largeur|hauteur"
                    + "|volume|inhalt|size|gro?e?sse|taille|stock|bestand|quantit|qty|menge|rating|alcohol|^(ean|gtin|upc|isbn|barcode)"
                    + "|^(vat|tax|mwst|ust|tva|iva|btw)(rate|satz)?$");

    static Optional<Resemblance> of(Heading heading, int column, List<Row> rows) {
        List<Row> filled = rows.stream()
                .filter(it -> it.cell(column).plain().chars().anyMatch(Character::isDigit))
                .filter(it -> it.cell(column).text().length() < 200)
                .toList();
        boolean namesDates = heading.names(Field.FROM)
                || heading.names(Field.UNTIL)
                || DATE_HEADING.matcher(heading.letters()).find();
        boolean namesPrices = heading.names(Field.AMOUNT)
                || PRICE_HEADING.matcher(heading.letters()).find();
        boolean isMeasure = MEASURE_HEADING.matcher(heading.letters()).find();
        boolean areDayNumbers = !isMeasure
                && filled.stream()
                        .allMatch(it ->
                                DATE_AS_NUMBER.matcher(it.cell(column).stored()).matches());
        for (Row row : filled) {
            Cell cell = row.cell(column);
            if (namesDates || areDayNumbers || DATE.matcher(cell.plain()).find()) {
                return Optional.of(new Resemblance(true, row));
            }
            boolean isQuantity = isMeasure && cell.plain().matches("[-\\d.,'’ ]+");
            if (namesPrices || (!isQuantity && PRICE.matcher(cell.plain()).matches())) {
                return Optional.of(new Resemblance(false, row));
            }
        }
        return Optional.empty();
    }
}
