package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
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

    /** @param column the heading of the column, or empty */
    private record Place(long line, String name, String column) {
        Place(long line, String name) {
            this(line, name, "");
        }
    }

    private static final Pattern RATE = Pattern.compile(
            "(?:(?<![\\d.,])10{0,3} ?%1$s|%1$s ?10{0,3}) ?(?:[=≈]|is|equals|entspricht|vaut) ?(?:%1$s ?\\d|\\d[\\d.,]{0,12} ?%1$s)"
                    .concat("|[A-Z]{3}/[A-Z]{3}[ :=]{1,3}\\d")
                    .formatted("(?:[A-Z]{0,2}\\p{Sc}|\\p{L}{1,12})"));

    /** These are also units, labels, grapes and regions. */
    private static final Pattern EVERYDAY = Pattern.compile("KGS|STD|DOP|franc|franken|pound|pfund");
    /** In a column, the code of any other currency is more likely an abbreviation. */
    private static final Pattern WIDELY_USED = Pattern.compile(
            "AED|ARS|AUD|BGN|BRL|CAD|CHF|CLP|CNY|CZK|DKK|EGP|EUR|GBP|HKD|HUF|IDR|ILS|INR|ISK|JPY|KRW|KWD|MXN|MYR|NGN"
                    + "|NOK|NZD|PHP|PLN|RON|RUB|SAR|SEK|SGD|THB|TRY|TWD|UAH|USD|VND|ZAR");

    private static final Pattern ABOUT_PRICES = Pattern.compile("(?iu)pri[cxj]|pre(is|cio|zz)|amount|currenc|währung");

    private final Map<Mention, Place> places = new LinkedHashMap<>();
    private final Map<CurrencyUnit, List<Map.Entry<Mention, Place>>> contradictions = new HashMap<>();
    private final Columns columns;
    private final Currencies currencies;

    Mentions(Table table, List<Row> articles, Columns columns, Currencies currencies) {
        this.columns = columns;
        this.currencies = currencies;
        add(inText(table.sheet()), List.of(), new Place(0, "the name of the sheet"));
        add(inText(table.title()), List.of(), new Place(0, ""));
        add(columns.foreignWordsInHeading(), List.of(), new Place(0, ""));
        String amounts = columns.unknownAmountHeading().replace('_', ' ');
        for (String spelling : List.of(amounts, amounts.toUpperCase(Locale.ROOT))) {
            add(inText(spelling), List.of(), new Place(0, "the heading of the amounts"));
        }
        var lines = articles.stream().map(Row::number).collect(Collectors.toSet());
        long last = articles.isEmpty() ? 0 : articles.getLast().number();
        for (Row row : table.rows()) {
            if (lines.contains(row.number())) {
                columns.groups(row)
                        .forEach((name, cell) -> add(
                                inColumn(cell.plain()),
                                List.of(),
                                new Place(row.number(), "the column \"%s\"".formatted(name), name)));
                continue;
            }
            for (Cell cell : columns.considered(row)) {
                List<String> signs = inText(cell.plain());
                boolean isRate = row.number() > last
                        && signs.size() == 2
                        && RATE.matcher(cell.plain())
                                .results()
                                .anyMatch(it -> within(it.group()).size() == 2);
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
                                "currency would be %s, but %s says \"%s\". Give each row its code in a currency column%s."
                                        .formatted(
                                                found,
                                                name(it.getValue(), row),
                                                it.getKey().sign(),
                                                alternative(it.getValue()))));
    }

    private static String alternative(Place place) {
        return place.column().isEmpty()
                ? ""
                : ", or add --ignore-column '%s'".formatted(place.column().replace("'", "'\\''"));
    }

    /** In a column, FR and KR are countries. */
    private List<String> inColumn(String text) {
        return within(text).stream()
                .filter(it -> !it.matches("[A-Z]{2}"))
                .filter(it -> countsEveryWord(text)
                        || !(EVERYDAY.matcher(it).matches()
                                || (CurrencySigns.ofCode(it).isPresent()
                                        && !WIDELY_USED.matcher(it).matches())))
                .toList();
    }

    /** An everyday word names a currency if it stands alone, in brackets, or as in "in francs". */
    private List<String> inText(String text) {
        return within(text).stream()
                .filter(it -> countsEveryWord(text)
                        || !EVERYDAY.matcher(it).matches()
                        || Pattern.compile("(?im)^\\W*%1$ss?\\W*$|(\\b[ie]n |[(\\[] ?)%1$s".formatted(it))
                                .matcher(text)
                                .find())
                .toList();
    }

    /** A heading such as Price (EUR) outweighs a word that has another meaning, unless that is said of prices. */
    private boolean countsEveryWord(String text) {
        return CurrencySigns.identify(currencies.heading()).isEmpty()
                || ABOUT_PRICES.matcher(text).find();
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
