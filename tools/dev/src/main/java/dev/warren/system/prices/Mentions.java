package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;

/**
 * The currencies that a sheet mentions outside its prices and descriptions. Nothing tells how far a mention reaches, so
 * each applies to all rows.
 */
final class Mentions {
    /** @param rate the currencies of a footnote with an exchange rate, which contradicts none of them */
    private record Mention(String sign, List<String> rate) {}

    private record Place(long line, String name) {}

    private final Map<Mention, Place> places = new LinkedHashMap<>();
    private final Map<CurrencyUnit, List<Map.Entry<Mention, Place>>> contradictions = new HashMap<>();
    private final Columns columns;
    private final Currencies currencies;

    Mentions(Table table, List<Row> articles, Columns columns, Currencies currencies) {
        this.columns = columns;
        this.currencies = currencies;
        add(within(table.sheet()), List.of(), new Place(0, "the name of the sheet"));
        add(within(table.title()), List.of(), new Place(0, ""));
        add(columns.foreignWordsInHeading(), List.of(), new Place(0, ""));
        var lines = articles.stream().map(Row::number).collect(Collectors.toSet());
        long last = articles.isEmpty() ? 0 : articles.getLast().number();
        for (Row row : table.rows()) {
            if (lines.contains(row.number())) {
                // In a column, FR and KR are countries.
                columns.groups(row)
                        .forEach((name, cell) -> add(
                                within(cell.plain()).stream()
                                        .filter(it -> !it.matches("[A-Z]{2}"))
                                        .toList(),
                                List.of(),
                                new Place(row.number(), "the column \"%s\"".formatted(name))));
                continue;
            }
            for (Cell cell : columns.considered(row)) {
                List<String> signs = within(cell.plain());
                boolean isRate =
                        row.number() > last && cell.plain().chars().anyMatch(Character::isDigit) && signs.size() == 2;
                add(signs, isRate ? signs : List.of(), new Place(row.number(), ""));
            }
            String heading = columns.cell(row, Field.AMOUNT).plain();
            if (Heading.of(heading).names(Field.AMOUNT)) {
                add(Heading.foreignWords(heading), List.of(), new Place(row.number(), ""));
            }
        }
    }

    /** Returns an error if the row would get another currency than is mentioned, and does not rule that one out. */
    Optional<String> conflict(Row row) {
        Cell currency = columns.cell(row, Field.CURRENCY);
        Cell amount = columns.cell(row, Field.AMOUNT);
        return currencies
                .find(currency, amount)
                .flatMap(found -> contradicting(found).stream()
                        .filter(it -> Currencies.leavesOpen(
                                currency, amount, it.getKey().sign()))
                        .findFirst()
                        .map(it ->
                                "currency would be %s, but %s says \"%s\". Give each row its code in a currency column."
                                        .formatted(
                                                found,
                                                name(it.getValue(), row),
                                                it.getKey().sign())));
    }

    private List<Map.Entry<Mention, Place>> contradicting(CurrencyUnit currency) {
        return contradictions.computeIfAbsent(
                currency,
                found -> places.entrySet().stream()
                        .filter(it -> !canMean(it.getKey().sign(), found)
                                && it.getKey().rate().stream().noneMatch(sign -> canMean(sign, found)))
                        .toList());
    }

    private static String name(Place place, Row row) {
        String side = place.line() < row.number() ? "the text above" : "the text below";
        return (place.name().isEmpty() ? side : place.name())
                + (place.line() > 0 ? " (line %s)".formatted(place.line()) : "");
    }

    private void add(List<String> signs, List<String> rate, Place place) {
        signs.forEach(it -> places.putIfAbsent(new Mention(it, rate), place));
    }

    private static List<String> within(String text) {
        return text.isEmpty()
                ? List.of()
                : Stream.concat(CurrencySigns.within(text).stream(), CurrencyNames.within(text).stream())
                        .toList();
    }

    private static boolean canMean(String sign, CurrencyUnit currency) {
        return CurrencySigns.canMean(sign, currency) || CurrencyNames.canMean(sign, currency);
    }
}
