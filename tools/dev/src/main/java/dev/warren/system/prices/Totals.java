package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import dev.warren.system.prices.Table.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells rows of totals from articles, from the top of a table down. Neither a word nor a sum suffices in every case:
 * "Total Care" is an article, and so is a set that costs as much as its parts.
 */
final class Totals {
    private static final String WORD = "(?:(?:grand|sub|sous|sotto)[- ]?)?tota(?:ls?|les?|al|ux)|sum|somme|suma|somma"
            + "|(?:zwischen|gesamt|end)?summe|(?:ins)?gesamt(?:betrag|ergebnis)?|average|durchschnitt|mittelwert|moyenne";
    private static final Pattern LABEL = Pattern.compile("(?iu)^(?:%s) ?[:.]?$".formatted(WORD));
    private static final Pattern IN_LABEL = Pattern.compile("(?iu)(?<![^ ])(?:%s)(?![^ :.,])".formatted(WORD));

    enum Kind {
        ARTICLE,
        TOTAL,
        /** Only its amount suggests a total, which can be a coincidence. */
        ADDS_UP,
        DOUBTFUL
    }

    private record Sum(double amount, int rows) {
        Sum plus(Sum other) {
            return new Sum(amount + other.amount, rows + other.rows);
        }
    }

    private final Columns columns;
    /** The sums by the text of the currency cell. The empty text has the sum of all rows. */
    private final Map<String, Sum> ofTable = new HashMap<>();

    private final Map<String, Sum> ofSection = new HashMap<>();

    Totals(Columns columns) {
        this.columns = columns;
    }

    static boolean canBeLabel(String sku) {
        return IN_LABEL.matcher(Cell.text(sku).plain()).find();
    }

    void startSection() {
        ofSection.clear();
    }

    Kind next(Row row) {
        Cell amount = columns.cell(row, Field.AMOUNT);
        Cell cell = columns.cell(row, Field.CURRENCY);
        String currency = cell.type() == Type.TEXT && !canBeLabel(cell.text()) ? cell.text() : "";
        double number = Amounts.estimate(amount);
        Set<String> keys = Set.copyOf(List.of("", currency));
        int summed = keys.stream()
                .mapToInt(it -> Math.max(summed(ofTable, it, number), summed(ofSection, it, number)))
                .max()
                .orElseThrow();
        Kind kind = kind(row, !currency.isEmpty(), summed);
        if (kind == Kind.TOTAL) {
            startSection();
        } else if (!Double.isNaN(number)) {
            for (String key : keys) {
                ofTable.merge(key, new Sum(number, 1), Sum::plus);
                ofSection.merge(key, new Sum(number, 1), Sum::plus);
            }
        }
        return kind;
    }

    /** @param summed the number of rows above whose sum the amount is */
    private Kind kind(Row row, boolean hasCurrency, int summed) {
        Cell sku = columns.cell(row, Field.SKU);
        boolean isFormula = columns.cell(row, Field.AMOUNT).isSum();
        boolean isSum = isFormula || summed > 0;
        if (sku.text().startsWith("'")) {
            return Kind.ARTICLE;
        }
        if (sku.equals(Cell.EMPTY) || sku.type() == Type.MERGED) {
            boolean isLabelled = has(row, summed > 0 ? IN_LABEL : LABEL);
            return isFormula || summed > 1 || isLabelled ? Kind.TOTAL : Kind.ARTICLE;
        }
        if (LABEL.matcher(sku.plain()).matches()) {
            return isSum || !hasCurrency ? Kind.TOTAL : Kind.DOUBTFUL;
        }
        if (isSum && canBeLabel(sku.text())) {
            // Two articles in a row often have the same price.
            return isFormula || summed > 1 ? Kind.TOTAL : Kind.DOUBTFUL;
        }
        if (isFormula && has(row, LABEL)) {
            return Kind.TOTAL;
        }
        return summed < 2 ? Kind.ARTICLE : isFormula ? Kind.DOUBTFUL : Kind.ADDS_UP;
    }

    private static boolean has(Row row, Pattern label) {
        return row.cells().values().stream()
                .anyMatch(it -> label.matcher(it.plain()).find());
    }

    /** A spreadsheet adds the amounts before they are rounded, so its sum can differ by half a cent for each. */
    private static int summed(Map<String, Sum> sums, String currency, double amount) {
        Sum sum = sums.get(currency);
        return sum != null && amount > 0 && Math.abs(sum.amount - amount) <= 0.005 * sum.rows + 1e-6 ? sum.rows : 0;
    }
}
