package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.joda.money.CurrencyUnit;

/** Finds the rows that a person would read differently because of the rows around them, and returns an error for each. */
record RowContext(Columns columns, Currencies currencies) {
    private static final String MONTH =
            "(?:jan(?:uary?|vier)?|feb(?:ruary?)?|février|mar(?:ch|s)?|märz|apr(?:il)?|avril"
                    + "|ma[iy]|jun[ei]?|juin|jul[iy]?|juillet|aug(?:ust)?|août|sept?|o[ck]t|nov|de[cz]"
                    + "|(?:septem|o[ck]to|novem|d[eé][cz]em)b(?:er|re))(?!\\p{L})";
    private static final Pattern DATE = Pattern.compile("(?iu)(?<![\\p{L}\\d.])(?:"
            + String.join(
                    "|",
                    "20\\d\\d[-/.]\\d\\d?[-/.]\\d\\d?",
                    "\\d\\d?[-/]\\d\\d?[-/]20\\d\\d",
                    "\\d\\d?\\.\\d\\d?\\.(?:20\\d\\d|\\d\\d)?",
                    "\\d\\d?(?:\\.|st|nd|rd|th)?[- ]?" + MONTH,
                    MONTH + "\\.? \\d\\d?")
            + ")(?!\\d)");

    private static final Pattern PRICE = Pattern.compile("\\p{Sc}|[.,]\\d\\d(?!\\d)");

    /** A title can have a number too, such as a year, so a whole one counts only below a heading of prices. */
    Optional<String> articleAboveHeader(List<Row> above) {
        boolean hasHeading = false;
        for (Row row : above) {
            String sku = columns.cell(row, Field.SKU).text();
            Cell amount = columns.cell(row, Field.AMOUNT);
            if (!sku.isEmpty()
                    && !sku.endsWith(":")
                    && amount.plain().matches("\\D*[\\d'’ ]+([.,]\\d{3}){0,5}([.,]\\d\\d?)?\\D*")
                    && !Double.isNaN(Amounts.estimate(amount, 2))
                    && Amounts.units(amount).stream().allMatch(CurrencySigns::isSign)
                    && (hasHeading || PRICE.matcher(amount.plain()).find())) {
                return Optional.of(
                        "line %s: \"%.200s\" looks like an article, but is above the header. Move the header up, or delete the row."
                                .formatted(row.number(), sku));
            }
            hasHeading |= Heading.of(amount.plain()).names(Field.AMOUNT);
        }
        return Optional.empty();
    }

    /** The dates in a heading are not read, so the prices of its section would apply for ever. */
    List<String> datedHeadings(List<Row> rows, List<Totals.Kind> kinds) {
        var errors = new ArrayList<String>();
        String error = "";
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            if (kinds.get(i) == Totals.Kind.LAYOUT) {
                boolean startsSection = i > 0 && kinds.get(i - 1) != Totals.Kind.LAYOUT;
                error = columns.considered(row).stream()
                        .filter(it -> DATE.matcher(it.plain()).find())
                        .findFirst()
                        .map(it -> ("line %s: \"%.200s\" has a date that may limit the prices below it."
                                        + " Give those rows their period in the columns from and until, and remove this date.")
                                .formatted(row.number(), it.plain()))
                        .orElse(startsSection ? "" : error);
            } else if (!error.isEmpty()
                    && kinds.get(i).isArticle()
                    && columns.cell(row, Field.UNTIL).text().chars().noneMatch(Character::isDigit)) {
                errors.add(error);
                error = "";
            }
        }
        return errors;
    }

    /** A blank cell can mean "as above" as well as the currency of the option. */
    List<String> blankCurrencies(List<Row> articles) {
        var errors = new ArrayList<String>();
        String stated = "";
        for (Row row : articles) {
            Cell currency = columns.cell(row, Field.CURRENCY);
            Cell amount = columns.cell(row, Field.AMOUNT);
            String found =
                    currencies.find(currency, amount).map(CurrencyUnit::getCode).orElse("");
            if (!currency.text().isEmpty()) {
                stated = found;
            } else if (!stated.isEmpty()
                    && !found.isEmpty()
                    && !found.equals(stated)
                    && Currencies.leavesOpen(currency, amount, stated)) {
                errors.add("line %s: currency is blank, so it can be %s or, as above, %s. Enter its code."
                        .formatted(row.number(), found, stated));
            }
        }
        return errors;
    }
}
