package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.joda.money.CurrencyUnit;

/** Finds the rows that a person would read differently because of the rows around them, and returns an error for each. */
record RowContext(Columns columns, Currencies currencies) {
    private static final String LIMITS_PRICES = "may limit when the prices apply. Give the rows their period in the"
            + " columns from and until, and remove this text.";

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
        String heading = "";
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            if (kinds.get(i) == Totals.Kind.LAYOUT) {
                boolean startsSection = i > 0 && kinds.get(i - 1) != Totals.Kind.LAYOUT;
                Optional<String> dated = columns.considered(row).stream()
                        .map(Cell::plain)
                        .filter(it -> Terms.hasDate(it) || Terms.namesSale(it) || Terms.statesPeriod(it))
                        .findFirst();
                heading = dated.orElse(heading);
                error = dated.map(it -> ("line %s: \"%.200s\" has a date or a sale that may limit the prices below it."
                                        + " Give those rows their period in the columns from and until, and remove this text.")
                                .formatted(row.number(), it))
                        .orElse(startsSection ? "" : error);
            } else if (!error.isEmpty() && kinds.get(i).isArticle() && drops(heading, List.of(row))) {
                errors.add(error);
                error = "";
            }
        }
        return errors;
    }

    /** Nothing tells how far a condition in a title or a note reaches, so each applies to all articles. */
    List<String> unappliedTerms(Table table, List<Row> articles) {
        var errors = new ArrayList<String>();
        for (Row row : table.above()) {
            check(row.number(), row.text(), Terms.titleStatesPeriod(row.text()) && drops(row.text(), articles), errors);
        }
        long last = articles.isEmpty() ? 0 : articles.getLast().number();
        Set<Long> priced = articles.stream().map(Row::number).collect(Collectors.toSet());
        for (Row row : table.rows()) {
            if (!priced.contains(row.number()) && columns.isLayout(row) && !columns.repeatsHeader(row)) {
                String text = columns.considered(row).stream()
                        .filter(it -> it.type() != Table.Type.MERGED)
                        .map(Cell::plain)
                        .collect(Collectors.joining(" | "));
                // The period in a heading applies only to its section.
                check(
                        row.number(),
                        text,
                        row.number() > last && Terms.statesPeriod(text) && drops(text, articles),
                        errors);
            }
        }
        if ((Terms.namesSale(table.sheet()) || Terms.statesPeriod(table.sheet())) && drops(table.sheet(), articles)) {
            errors.add("the name of the sheet, \"%s\", %s".formatted(table.sheet(), LIMITS_PRICES));
        }
        if (Terms.statesPeriod(columns.amountHeading()) && drops(columns.amountHeading(), articles)) {
            errors.add("the heading \"%s\" %s".formatted(columns.amountHeading(), LIMITS_PRICES));
        }
        return errors;
    }

    private static void check(long line, String text, boolean dropsPeriod, List<String> errors) {
        Terms.changeOfAmounts(text)
                .or(() -> Optional.of(LIMITS_PRICES).filter(it -> dropsPeriod))
                .ifPresent(it -> errors.add("line %s: \"%.200s\" %s".formatted(line, text, it)));
    }

    /** Returns whether the price of an article could apply before or after a period that is stated elsewhere. */
    private boolean drops(String period, List<Row> articles) {
        boolean hasStart = !Terms.statesOnlyEnd(period);
        return articles.stream().anyMatch(it -> lacksDate(it, Field.UNTIL) || (hasStart && lacksDate(it, Field.FROM)));
    }

    private boolean lacksDate(Row row, Field field) {
        return columns.cell(row, field).text().chars().noneMatch(Character::isDigit);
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
