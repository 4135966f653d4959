package dev.warren.system.prices;

import dev.warren.events.ExactRate;
import dev.warren.orders.placing.OrderRequest;
import dev.warren.orders.prices.Price;
import dev.warren.system.prices.Amounts.Written;
import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.PriceFile.Contents;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import dev.warren.system.prices.Table.Type;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** Reads the rows of one table. Each becomes a price, is reported as passed over, or is an error. */
final class PriceRows {
    private static final int MAX_REPORTED_ERRORS = 20;
    private static final int MAX_LINES_NAMED = 20;
    private static final Pattern VALID_NAME = Pattern.compile(OrderRequest.TEXT);
    private static final Pattern LINE_BREAK = Pattern.compile("\\p{Cc}+");

    private final Table table;
    private final PriceFile file;
    private final Columns columns;
    private final Currencies currencies;
    private final List<String> firstErrors = new ArrayList<>();
    private final Set<String> passedOver = new HashSet<>();
    private int errors;

    PriceRows(Table table, PriceFile file, @Nullable CurrencyUnit chosen) throws IOException {
        this.table = table;
        this.file = file;
        columns = new Columns(table, file.ignoredColumns(), file.namedColumns());
        currencies = new Currencies(columns.currencyOfHeading(), chosen);
        table.otherSheets().forEach(this::keep);
        table.above().forEach(row -> row.cells().values().forEach(it -> keep(it.text())));
    }

    Contents read() throws IOException {
        for (Row row : table.above()) {
            note("Passed over line %s, which is above the header: \"%s\".".formatted(row.number(), row.text()));
        }
        columns.review(file.notes()).forEach(this::error);
        List<Price> prices = prices(articles());
        if (errors > 0) {
            int more = errors - firstErrors.size();
            throw new IOException(
                    String.join("\n  ", firstErrors) + (more > 0 ? "\n  and %s more".formatted(more) : ""));
        }
        if (prices.isEmpty()) {
            throw new IOException("the file contains no prices");
        }
        CurrencyUnit chosen = currencies.option();
        if (chosen != null
                && prices.stream().noneMatch(it -> it.price().getCurrencyUnit().equals(chosen))) {
            throw new IOException(
                    "--currency is %s, but every price has another currency, such as %s. Remove the option."
                            .formatted(chosen, prices.getFirst()));
        }
        return new Contents(prices, passedOver);
    }

    private List<Row> articles() {
        List<Row> rows = table.rows().stream().filter(it -> it.width() > 0).toList();
        List<Totals.Kind> kinds = Totals.classify(rows, columns, currencies);
        var articles = new ArrayList<Row>();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            String sku = columns.cell(row, Field.SKU).text();
            switch (kinds.get(i)) {
                case LAYOUT -> passOver(row, "has no price");
                case AFTER_TOTAL ->
                    error(
                            "line %s: \"%s\" follows a total, so it may be a tax or another summary. Delete the row, or the totals above it."
                                    .formatted(row.number(), sku));
                case TOTAL, FOOTER -> passOver(row, "is a total");
                case DOUBTFUL -> error("line %s: %s".formatted(row.number(), doubt(row)));
                case NAMED_LIKE_TOTAL ->
                    note("Reading line %s as an article, although \"%s\" may name a total."
                            .formatted(row.number(), sku));
                case ADDS_UP ->
                    note("Reading line %s as an article, although its price is the sum of those above it."
                            .formatted(row.number()));
                case LABELED ->
                    note("Reading line %s as an article, although it has the label of a total: \"%.200s\"."
                            .formatted(row.number(), row.text()));
                case ARTICLE -> {}
            }
            if (kinds.get(i).isArticle()) {
                articles.add(row);
            }
        }
        var context = new RowContext(columns, currencies);
        context.articleAboveHeader(table.above()).ifPresent(this::error);
        context.datedHeadings(rows, kinds).forEach(this::error);
        context.unappliedTerms(table, articles).forEach(this::error);
        context.blankCurrencies(articles).forEach(this::error);
        var mentions = new Mentions(table, articles, columns, currencies);
        for (Row row : articles) {
            mentions.conflict(row).ifPresent(it -> error("line %s: %s".formatted(row.number(), it)));
        }
        return articles;
    }

    private String doubt(Row row) {
        Cell sku = columns.cell(row, Field.SKU);
        if (Totals.isMissing(sku)) {
            return "sku must be given in every row of an article, but is missing in \"%.200s\". Enter it, or delete the row."
                    .formatted(row.text());
        }
        if (!Totals.canBeLabel(sku.text()) && Totals.mentionsTotal(columns.considered(row))) {
            return ("\"%.200s\" has both a SKU and the label of a total. If it is a total, delete the row, or unmerge and"
                            + " clear its SKU. Otherwise, pass the heading of the label to --ignore-column.")
                    .formatted(row.text());
        }
        return "\"%s\" may be a total or an article. If it is a total, delete the row. Otherwise, %s."
                .formatted(
                        sku.text(),
                        Totals.canBeLabel(sku.text())
                                ? "put an apostrophe before the SKU (in a spreadsheet, type two)"
                                : "enter its price as a number instead of a formula");
    }

    private void passOver(Row row, String reason) {
        passedOver.add(row.text());
        row.cells().values().forEach(it -> keep(it.text()));
        note("Passed over line %s, which %s: \"%s\".".formatted(row.number(), reason, row.text()));
    }

    private void keep(String possibleSku) {
        passedOver.add(possibleSku);
        passedOver.add(Skus.unescape(possibleSku));
    }

    private List<Price> prices(List<Row> rows) {
        Amounts amounts = amounts(rows);
        var dates = Dates.of(
                rows.stream()
                        .flatMap(row -> Stream.of(columns.cell(row, Field.FROM), columns.cell(row, Field.UNTIL)))
                        .map(Cell::plain)
                        .toList(),
                file.zone());
        var prices = new ArrayList<Price>();
        var lines = new ArrayList<Line>();
        for (Row row : rows) {
            try {
                Price price = price(row, amounts, dates);
                prices.add(price);
                lines.add(new Line(row.number(), price));
            } catch (IllegalArgumentException e) {
                error("line " + row.number() + ": " + e.getMessage());
            }
        }
        // Sorting groups the lines in far less memory than a map would.
        lines.sort(Comparator.comparing(Line::sku));
        for (int first = 0, end = 1; end <= lines.size(); end++) {
            if (end == lines.size()
                    || !lines.get(end).sku().equals(lines.get(first).sku())) {
                checkArticle(lines.subList(first, end));
                first = end;
            }
        }
        return prices;
    }

    private record Line(long number, Price price) {
        String sku() {
            return price.sku();
        }
    }

    private void checkArticle(List<Line> lines) {
        List<Price> prices = lines.stream().map(Line::price).toList();
        Price.contradiction(prices)
                .or(() -> PriceRequests.excess(prices))
                .ifPresent(it -> error("%s (lines %s%s)"
                        .formatted(
                                it,
                                numbers(lines),
                                table.isWorksheet() ? "; a merged cell counts in each of its rows" : "")));
    }

    private static String numbers(List<Line> lines) {
        int more = lines.size() - MAX_LINES_NAMED;
        return lines.stream()
                .limit(MAX_LINES_NAMED)
                .map(line -> String.valueOf(line.number()))
                .collect(Collectors.joining(", ", "", more > 0 ? " and %s more".formatted(more) : ""));
    }

    private Amounts amounts(List<Row> rows) {
        var written = new ArrayList<Written>();
        for (Row row : rows) {
            Cell amount = columns.cell(row, Field.AMOUNT);
            currencies
                    .find(columns.cell(row, Field.CURRENCY), amount)
                    .ifPresent(it -> written.add(new Written(amount, it)));
        }
        return new Amounts(written);
    }

    private Price price(Row row, Amounts amounts, Dates dates) {
        String sku = columns.read(row, Field.SKU, Skus::read);
        Cell amount = columns.read(row, Field.AMOUNT, Amounts::requirePrice);
        CurrencyUnit currency = columns.read(row, Field.CURRENCY, cell -> currencies.require(cell, amount));
        Money money = columns.read(row, Field.AMOUNT, cell -> amounts.money(cell, currency));
        var price = new Price(
                sku,
                money,
                columns.<@Nullable Instant>read(row, Field.FROM, cell -> dates.time(cell.plain(), false)),
                columns.<@Nullable Instant>read(row, Field.UNTIL, cell -> dates.time(cell.plain(), true)),
                name(row),
                columns.<@Nullable ExactRate>read(row, Field.TAX_RATE, Rates::read));
        if (amount.type() == Type.NUMBER && new BigDecimal(amount.stored()).compareTo(money.getAmount()) != 0) {
            note("Reading %s as %s, as it is shown. It holds %s."
                    .formatted(columns.position(row, Field.AMOUNT), money.getAmount(), amount.stored()));
        }
        return price;
    }

    /** An unusable name is no reason to refuse the prices. */
    private @Nullable String name(Row row) {
        Cell cell = columns.cell(row, Field.NAME);
        if (cell.text().isEmpty()) {
            return null;
        }
        String name = Skus.unescape(LINE_BREAK.matcher(cell.text()).replaceAll(" "));
        if ((cell.type() == Type.TEXT || cell.type() == Type.NUMBER)
                && VALID_NAME.matcher(name).matches()) {
            return name;
        }
        note("Not reading the name in %s, which is not a text of at most 200 characters."
                .formatted(columns.position(row, Field.NAME)));
        return null;
    }

    private void error(String text) {
        if (++errors <= MAX_REPORTED_ERRORS) {
            firstErrors.add(text);
        }
    }

    private void note(String sentence) {
        file.notes().accept(sentence);
    }
}
