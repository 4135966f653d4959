package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import dev.warren.system.prices.Table.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.joda.money.CurrencyUnit;

/**
 * Evidence that a column contains dates, prices, currencies or tax rates. One cell suffices, because a sale often covers
 * few articles.
 *
 * @param row the first row with such a value
 */
record Resemblance(Kind kind, Row row) {
    enum Kind {
        DATES("dates"),
        PRICES("prices"),
        CURRENCIES("currencies"),
        RATES("tax rates");

        final String plural;

        Kind(String plural) {
            this.plural = plural;
        }
    }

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

    private static final Pattern DATE_HEADING = Pattern.compile("dat(e|um)|valid|effective|expir|start|until|gue?ltig");
    /** These must be whole words: "Netto" and "Blend" name no date. */
    private static final Pattern DATE_WORD =
            Pattern.compile("((?<!\\p{L})(?i:from|to|ends?)|(?<=\\p{Ll})(From|To|Ends?))\\P{L}*$");

    private static final String UNIT = CurrencyUnit.registeredCurrencies().stream()
            .map(CurrencyUnit::getCode)
            .collect(Collectors.joining("|", "(?:[A-Z]{0,2}\\p{Sc}|円|zł|kr|Kč|", ")"));
    private static final Pattern MONEY =
            Pattern.compile("-?[\\d.,'’ ]*\\d[.,]-|%1$s ?-?\\d[\\d.,'’ ]*|-?\\d[\\d.,'’ -]*%1$s".formatted(UNIT));
    private static final Pattern DECIMAL = Pattern.compile("[\\d.,'’ ]*\\d[.,]\\d{1,4}");
    private static final Pattern WHOLE = Pattern.compile("\\d{1,7}");
    private static final Pattern PRICE_HEADING = Pattern.compile(
            "price|preis|prix|precio|prezzo|prijs|cost|special|offer|promo|discount|rabatt|aktion|angebot|msrp|rrp|clearance|franken|dollar");
    /** These name a price only without a measure, unlike "Amount in stock" or "Sales rank". */
    private static final Pattern VAGUE_PRICE_HEADING = Pattern.compile("amount|sale");

    /** The measure must be what the heading is about: "Net weight" is one, but "Stock lot" and "Qty 10+" are not. */
    private static final Pattern MEASURE_HEADING = Pattern.compile("""
            (?x) (?: \\b (?: weight|poids|peso|length|width|height|depth|longueur|largeur|hauteur|volume|size|taille|stock
                           |quantity|quantite|qty|rating|rank|alcohol|diameter|diametre|thickness|radius|power|voltage|capacity )
                   | gewicht|lae?nge|breite|hoe?he|inhalt|groe?sse|bestand|menge|durchmesser|leistung )
                 (?: \\s (?: net|netto|gross|brutto|level|on|hand|available|kg|g|lbs?|oz|cm|mm|m|ml|l ) ){0,3} $
            | ^ (?: kg|g|lbs?|oz|cm|mm|ml | (?:vat|tax|mw\\s?st|u\\s?st|tva|iva|btw) \\s? (?:rate|satz)? ) $
            | ^ (?: ean|gtin|upc|isbn|barcode )
            """);

    private static final Pattern UNIT_OF_MEASURE = Pattern.compile(
            "(?iu)(?:[(\\[]|\\bin )(?:[km]?g|[mck]?m[²³23]?|[mcd]?l|k?wh?|v|m?ah?|bar|°[cf]|%|in|oz|lbs?|[kmg]?hz|[gtm]b|h|min|lm)[)\\]]?$");

    /**
     * @param amount returns the cell with the price of a row
     * @param isVague whether the amounts may be quantities or line totals, so that their size says nothing
     */
    static Optional<Resemblance> of(
            String name, int column, List<Row> rows, Function<Row, Cell> amount, boolean isVague) {
        List<Row> filled = rows.stream()
                .filter(it -> it.cell(column).plain().chars().anyMatch(Character::isDigit))
                .filter(it -> it.cell(column).text().length() < 200)
                .toList();
        var heading = Heading.of(name);
        boolean isMeasure = namesMeasure(name);
        boolean namesDates = heading.names(Field.FROM)
                || heading.names(Field.UNTIL)
                || DATE_HEADING.matcher(heading.letters()).find()
                || DATE_WORD.matcher(name).find();
        boolean namesPrices = heading.names(Field.AMOUNT)
                || !CurrencySigns.within(name).isEmpty()
                || PRICE_HEADING.matcher(heading.letters()).find()
                || ((!isMeasure || name.contains("%"))
                        && VAGUE_PRICE_HEADING.matcher(heading.letters()).find());
        boolean areDayNumbers = !isMeasure
                && filled.stream()
                        .allMatch(it ->
                                DATE_AS_NUMBER.matcher(it.cell(column).stored()).matches());
        boolean areLikePrices = !isMeasure
                && 2
                                * filled.stream()
                                        .filter(it -> isNear(it.cell(column), amount.apply(it)))
                                        .count()
                        > filled.size();
        for (Row row : filled) {
            Cell cell = row.cell(column);
            boolean isFraction = isMeasure && cell.plain().matches("\\d+/\\d+");
            if (namesDates
                    || areDayNumbers
                    || (!isFraction && DATE.matcher(cell.plain()).find())) {
                return Optional.of(new Resemblance(Kind.DATES, row));
            }
        }
        for (Row row : filled) {
            Cell cell = row.cell(column);
            // Whole numbers are as likely to be the prices as the amounts are, if those are whole too.
            boolean isRival = isVague
                    && !isMeasure
                    && (DECIMAL.matcher(cell.plain()).matches()
                            || (WHOLE.matcher(cell.plain()).matches()
                                    && WHOLE.matcher(amount.apply(row).plain()).matches()));
            if (namesPrices
                    || isRival
                    || MONEY.matcher(cell.plain()).matches()
                    || (areLikePrices && DECIMAL.matcher(cell.plain()).matches())) {
                return Optional.of(new Resemblance(Kind.PRICES, row));
            }
        }
        return Optional.empty();
    }

    /** Returns whether a heading announces numbers, such as weights or other prices. */
    static boolean namesNumbers(String name) {
        return namesMeasure(name)
                || PRICE_HEADING.matcher(Heading.of(name).letters()).find()
                || VAGUE_PRICE_HEADING.matcher(Heading.of(name).letters()).find();
    }

    private static boolean namesMeasure(String name) {
        return MEASURE_HEADING.matcher(Heading.words(name)).find()
                || UNIT_OF_MEASURE.matcher(name).find();
    }

    /** Under an unknown heading, only its size tells another price of an article from an unrelated number. */
    private static boolean isNear(Cell number, Cell price) {
        double ratio = Amounts.estimate(number, 2) / Amounts.estimate(price, 2);
        return ratio >= 0.2 && ratio <= 5;
    }

    /** A column of currencies must not be overruled by {@code --currency} because its heading is unknown. */
    static Optional<Resemblance> toCurrencies(int column, List<Row> rows) {
        List<Row> filled = rows.stream()
                .filter(it ->
                        it.cell(column).type() == Type.TEXT && !it.cell(column).equals(Cell.EMPTY))
                .toList();
        List<Row> signs = filled.stream()
                .filter(it -> CurrencySigns.isSign(it.cell(column).plain()))
                .toList();
        return signs.stream()
                .findFirst()
                .filter(it -> 2 * signs.size() > filled.size())
                .map(it -> new Resemblance(Kind.CURRENCIES, it));
    }
}
