package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import dev.warren.system.prices.Table.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;

/**
 * Tells rows of totals from articles. Neither a word nor a sum suffices: "Total Care" is an article, and so is a set that
 * costs as much as its parts. A row is therefore a total only if two signs agree, and one sign is never passed in silence.
 */
final class Totals {
    private static final String AVERAGE = "average|avg|durchschnitt(?:spreis)?|mittelwert|moyenne";
    private static final String WORD =
            "(?:(?:grand|sub|sous|sotto|eind)[- ]?)?tota(?:ls?|les?|al|ux)|sum|somme|suma|somma"
                    + "|(?:zwischen|gesamt|end|teil|netto|brutto)?(?:summe|ergebnis)|(?:ins)?gesamt(?:betrag|preis|wert)?|"
                    + AVERAGE;
    /** These words say what is added up, and make no name of an article. */
    private static final String DETAIL = "prices?|amount|value|cost|items|articles|count|weight|qty|quantity"
            + "|net(?:to)?|gross|brutto|(?:in|ex)[ck]l\\.?|vat|tax|mwst|ht|ttc";

    private static final Pattern LABEL =
            Pattern.compile("(?iu)^(?:%s)(?: (?:%s)){0,3} ?[:.]?$".formatted(WORD, DETAIL));
    private static final Pattern IN_LABEL = Pattern.compile("(?iu)(?<![^ *(])(?:%s)(?![^ :.,*()])".formatted(WORD));
    private static final Pattern IN_AVERAGE = Pattern.compile("(?iu)" + AVERAGE);
    private static final Pattern TAX = Pattern.compile("(?i)%|(?<![^ ])(?:vat|tax|gst|mwst|ust|tva|iva|btw)(?![^ .:])");
    private static final Pattern NO_SKU = Pattern.compile("[-–—\"〃 ]*");

    enum Kind {
        LAYOUT,
        ARTICLE,
        /** An article whose SKU suggests a total, although its row does not. */
        NAMED_LIKE_TOTAL,
        /** Only its amount suggests a total, which is a common coincidence. */
        ADDS_UP,
        /** Only another column suggests a total, and Total is also a brand. */
        LABELED,
        TOTAL,
        /** A label without a matching sum, which is a total only if no article follows. */
        FOOTER,
        /** Looks like an article, but stands where taxes and other summaries do. */
        AFTER_TOTAL,
        DOUBTFUL;

        boolean isArticle() {
            return this == ARTICLE || this == NAMED_LIKE_TOTAL || this == ADDS_UP || this == LABELED;
        }
    }

    private final Columns columns;
    private final Currencies currencies;
    private final Sums sums = new Sums();
    private final Map<String, Double> lastAmounts = new HashMap<>();
    private final Map<Long, Integer> summedRows = new HashMap<>();
    private final Set<Cell> labelsOfArticles = new HashSet<>();
    private String lastCurrency = "";
    private boolean hasSubtotals;

    private Totals(Columns columns, Currencies currencies) {
        this.columns = columns;
        this.currencies = currencies;
    }

    static boolean canBeLabel(String sku) {
        return IN_LABEL.matcher(Cell.text(sku).plain()).find();
    }

    static boolean isMissing(Cell sku) {
        return sku.type() == Type.MERGED || NO_SKU.matcher(sku.plain()).matches();
    }

    static boolean hasLabel(List<Cell> cells) {
        return cells.stream().anyMatch(it -> LABEL.matcher(it.plain()).matches());
    }

    static boolean mentionsTotal(List<Cell> cells) {
        return cells.stream().anyMatch(it -> canBeLabel(it.text()));
    }

    /** Returns the kind of each row, which is never {@link Kind#FOOTER}. */
    static List<Kind> classify(List<Row> rows, Columns columns, Currencies currencies) {
        var totals = new Totals(columns, currencies);
        var kinds = new Kind[rows.size()];
        var articles = new HashSet<String>();
        int lastArticle = -1;
        for (int i = 0; i < kinds.length; i++) {
            kinds[i] = totals.next(rows.get(i));
            if (kinds[i].isArticle()) {
                articles.add(Skus.unescape(columns.cell(rows.get(i), Field.SKU).text()));
                lastArticle = i;
            }
        }
        for (int i = 0; i < kinds.length; i++) {
            if (kinds[i] == Kind.TOTAL || kinds[i] == Kind.FOOTER) {
                // An import replaces all prices of an article, so passing over one of its rows would delete that price.
                String sku = columns.cell(rows.get(i), Field.SKU).text();
                boolean isDoubtful =
                        (!sku.isEmpty() && articles.contains(sku)) || (kinds[i] == Kind.FOOTER && i < lastArticle);
                kinds[i] = isDoubtful ? Kind.DOUBTFUL : Kind.TOTAL;
            }
        }
        totals.markRowsAfterTotals(rows, kinds);
        return List.of(kinds);
    }

    /**
     * Rows after a total are articles only if they have a subtotal of their own. If the total names its section, as in
     * "Total teas", a new heading or any later total suffices.
     */
    private void markRowsAfterTotals(List<Row> rows, Kind[] kinds) {
        var open = new ArrayList<Integer>();
        boolean followsTotal = false;
        boolean isNamed = false;
        Cell lastLabel = Cell.EMPTY;
        for (int i = 0; i < kinds.length; i++) {
            Row row = rows.get(i);
            if (kinds[i] == Kind.TOTAL) {
                int summed = summedRows.getOrDefault(row.number(), 0);
                // A subtotal of stock or of free articles shows no sum, but repeats the label of the one before it.
                Cell label = columns.cell(row, Field.SKU);
                double amount = Amounts.estimate(columns.cell(row, Field.AMOUNT), 2);
                boolean isRepeated =
                        canBeLabel(label.text()) && label.equals(lastLabel) && (Double.isNaN(amount) || amount == 0);
                lastLabel = label;
                if (!isNamed && !isRepeated && (summed == 0 || summed > open.size())) {
                    open.forEach(it -> kinds[it] = Kind.AFTER_TOTAL);
                }
                open.clear();
                followsTotal = true;
                isNamed = has(row, IN_LABEL) && !has(row, LABEL);
            } else if (kinds[i] == Kind.LAYOUT && isNamed && open.isEmpty()) {
                followsTotal = false;
            } else if (kinds[i].isArticle() && followsTotal) {
                open.add(i);
                if (TAX.matcher(columns.cell(row, Field.SKU).plain()).find()) {
                    kinds[i] = Kind.AFTER_TOTAL;
                }
            }
        }
        open.forEach(it -> kinds[it] = Kind.AFTER_TOTAL);
    }

    private Kind next(Row row) {
        Cell cell = columns.cell(row, Field.AMOUNT);
        String sku = columns.cell(row, Field.SKU).plain();
        Optional<CurrencyUnit> unit = currencies
                .find(columns.cell(row, Field.CURRENCY), cell)
                .or(() -> CurrencySigns.within(canBeLabel(sku) ? sku : "").stream()
                        .flatMap(it -> CurrencySigns.identify(it).stream())
                        .findFirst());
        String currency = unit.map(CurrencyUnit::getCode).orElse("");
        double amount =
                Amounts.estimate(cell, unit.map(CurrencyUnit::getDecimalPlaces).orElse(2));
        Kind kind = columns.isLayout(row) ? Kind.LAYOUT : kind(row, currency, amount);
        if (kind.isArticle()) {
            sums.add(currency, amount);
            lastAmounts.put(currency, amount);
            lastCurrency = currency;
            row.cells().values().stream().filter(it -> canBeLabel(it.text())).forEach(labelsOfArticles::add);
        } else {
            summedRows.put(row.number(), sums.rowsThatAddUpTo(currency, amount));
            sums.startSection();
            hasSubtotals |= kind == Kind.TOTAL;
        }
        return kind;
    }

    private Kind kind(Row row, String currency, double amount) {
        Cell sku = columns.cell(row, Field.SKU);
        Cell code = columns.cell(row, Field.CURRENCY);
        boolean hasCurrency = code.type() == Type.TEXT && !code.equals(Cell.EMPTY) && !canBeLabel(code.text());
        boolean isFormula = columns.cell(row, Field.AMOUNT).isSum();
        boolean isDated = Stream.of(Field.FROM, Field.UNTIL)
                .anyMatch(it -> columns.cell(row, it).text().chars().anyMatch(Character::isDigit));
        int summed = sums.rowsThatAddUpTo(currency, amount);
        // Older exports do not mark articles that are named like a total.
        boolean isExported = columns.areThoseOfExport() && hasCurrency && !isFormula;
        if (isMissing(sku) && !(isExported && sku.text().matches("[^-]+"))) {
            // With other dates, another currency or a name, the row can be an article whose SKU was left out.
            boolean isSum = summed > (hasSubtotals && !hasCurrency && has(row, IN_LABEL) ? 0 : 1)
                    && (has(row, IN_LABEL) || (!hasName(row) && (currency.isEmpty() || currency.equals(lastCurrency))));
            boolean isLabeled = has(row, LABEL) && (currency.isEmpty() || lastAmounts.containsKey(currency));
            return !isDated && (isFormula || isSum || isLabeled) ? Kind.TOTAL : Kind.DOUBTFUL;
        }
        if (sku.text().startsWith("'")) {
            return Kind.ARTICLE;
        }
        if (!canBeLabel(sku.text())) {
            // A row of totals often counts the articles in their column.
            boolean isCount = has(row, LABEL) && sku.text().matches("\\d+( \\p{L}+)?");
            if (isFormula || isCount) {
                return isFormula && isCount && !isDated ? Kind.TOTAL : Kind.DOUBTFUL;
            }
            boolean isLabeled = hasLabel(columns.considered(row));
            boolean isComputed = summed > 1 || columns.cell(row, Field.AMOUNT).isAggregate();
            if ((isComputed && (isLabeled || has(row, IN_LABEL))) || (summed == 1 && has(row, LABEL))) {
                return Kind.DOUBTFUL;
            }
            return summed > 1 ? Kind.ADDS_UP : isLabeled ? Kind.LABELED : Kind.ARTICLE;
        }
        boolean isLabel = LABEL.matcher(sku.plain()).matches();
        boolean isAverage = IN_AVERAGE.matcher(sku.plain()).find();
        boolean isTooLow = amount < lastAmounts.getOrDefault(currency, 0.0);
        if (!isExported
                && !isFormula
                && (summed == 0 ? !isLabel && sums.isCount(amount) : summed == 1 && hasCurrency)) {
            return Kind.DOUBTFUL;
        }
        if (isExported || (!isLabel && !isAverage && !isFormula && summed == 0 && (isDated || isTooLow))) {
            return Kind.NAMED_LIKE_TOTAL;
        }
        if (isDated) {
            return Kind.DOUBTFUL;
        }
        if (!isLabel) {
            // Two articles in a row often have the same price.
            return summed > (isFormula ? 0 : 1) ? Kind.TOTAL : Kind.DOUBTFUL;
        }
        if (isFormula || summed > 0 || (isAverage && sums.isMean(currency, amount))) {
            return Kind.TOTAL;
        }
        return hasCurrency || isTooLow ? Kind.DOUBTFUL : Double.isNaN(amount) ? Kind.TOTAL : Kind.FOOTER;
    }

    private boolean hasName(Row row) {
        return columns.considered(row).stream()
                .filter(it -> it.type() == Type.TEXT
                        && !it.equals(columns.cell(row, Field.AMOUNT))
                        && !it.equals(columns.cell(row, Field.CURRENCY)))
                .anyMatch(it -> it.text().chars().anyMatch(Character::isLetter));
    }

    /** A word that articles have too, such as the brand Total, is no label. */
    private boolean has(Row row, Pattern label) {
        return columns.considered(row).stream()
                .filter(it -> !labelsOfArticles.contains(it))
                .anyMatch(it -> label.matcher(it.plain()).find());
    }
}
