package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Row;
import dev.warren.system.prices.Table.Type;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.CellAddress;
import org.jspecify.annotations.Nullable;

/** Assigns the columns of a table to the values of a price, and accounts for all other columns. */
final class Columns {
    private static final Pattern WRONG_SEPARATOR =
            Pattern.compile("[,;|\\t] ?[A-Z]{3} ?[,;|\\t]|[;|\\t]\\d|^[^ ,]+,\\d");
    private static final Pattern NO_VALUE = Pattern.compile("[-–— \\p{Sc}]*");

    private final Table table;
    private final List<String> confirmed;
    private final NamedColumns named;
    private final Map<Field, Integer> indexes = new EnumMap<>(Field.class);
    private final Map<Integer, Heading> headings = new HashMap<>();
    private final String currencyOfHeading;

    /** A column that has a heading of names, but is not read unless the user names it. */
    private @Nullable Integer unclearNames;

    /**
     * @param confirmed the headings of the columns that the user wants to ignore
     * @throws IOException if a required column is missing, or several columns have the same meaning
     */
    Columns(Table table, List<String> confirmed, NamedColumns named) throws IOException {
        this.table = table;
        this.named = named;
        this.confirmed = confirmed;
        for (Field field : Field.values()) {
            assign(field);
        }
        String amounts = name(require(Field.AMOUNT));
        if (require(Field.SKU) == require(Field.AMOUNT)) {
            throw new IOException(
                    "--sku-column and --amount-column are both \"%s\". Name two different columns.".formatted(amounts));
        }
        Heading heading = Heading.of(amounts);
        currencyOfHeading = heading.names(Field.AMOUNT) ? heading.currency() : Heading.currencyInBrackets(amounts);
        if (Heading.hasScale(amounts)) {
            throw new IOException(
                    "the heading \"%s\" may scale the amounts. Give the full price of one article, under a heading without a number."
                            .formatted(amounts));
        }
        withdrawUnclearNames();
    }

    private void assign(Field field) throws IOException {
        List<Integer> all = IntStream.range(0, table.headings().size())
                .filter(it -> named.names(table.headings().get(it), field) && !isConfirmed(it))
                .filter(it -> field != Field.TAX_RATE
                        || named.taxRate() != null
                        || taxColumn(it).isClear())
                .boxed()
                .toList();
        List<Integer> standard =
                all.stream().filter(it -> heading(it).isStandardName(field)).toList();
        List<Integer> best = standard.isEmpty() ? all : standard;
        String chosen = named.headingOf(field);
        if (field.isInherited() && chosen != null && best.isEmpty()) {
            throw new IOException("the header has no column \"%s\" for %s, or it is ignored. The headings are %s."
                    .formatted(chosen, field, table.headings()));
        }
        if (field.isInherited() && chosen == null && all.size() > 1) {
            // Rates that are not read stop the import in the review.
            unclearNames = field == Field.NAME ? best.getFirst() : unclearNames;
            return;
        }
        if (best.size() > 1) {
            throw new IOException(
                    "the header has more than one column for %s: %s. Remove all but one, or use --ignore-column."
                            .formatted(field, names(best)));
        }
        best.forEach(it -> indexes.put(field, it));
    }

    /** A column that only has the right heading is treated like any other column, and the stored values are kept. */
    private void withdrawUnclearNames() {
        Integer column = indexes.get(Field.NAME);
        if (column != null && named.name() == null && !areThoseOfExport() && !holdsNames(column)) {
            unclearNames = column;
            indexes.remove(Field.NAME);
        }
    }

    /** A name such as "Tea, on sale until 02.03.2027" must not hide that a price is limited. */
    private boolean holdsNames(int column) {
        return Resemblance.of(name(column), column, rowsWithValues(), row -> cell(row, Field.AMOUNT), false)
                .isEmpty();
    }

    private TaxColumn taxColumn(int column) {
        return new TaxColumn(name(column), column, rowsWithValues());
    }

    private int require(Field field) throws IOException {
        Integer index = indexes.get(field);
        if (index == null) {
            throw new IOException("a column for %s is required. Add it, or do not ignore it.".formatted(field));
        }
        return index;
    }

    /** Returns an empty cell if the table lacks the column. */
    Cell cell(Row row, Field field) {
        return row.cell(indexes.getOrDefault(field, -1));
    }

    /** Returns the code or sign in the heading of the amounts, or an empty text. */
    String currencyOfHeading() {
        return currencyOfHeading;
    }

    /** Returns what may name a currency in the heading of the amounts, unless that has a known sign. */
    List<String> foreignWordsInHeading() {
        return currencyOfHeading.isEmpty()
                ? Heading.foreignWords(name(indexes.getOrDefault(Field.AMOUNT, 0)))
                : List.of();
    }

    /** Returns the heading of the amounts if its words are unknown and may name a currency, or else an empty text. */
    String unknownAmountHeading() {
        int column = indexes.getOrDefault(Field.AMOUNT, 0);
        return heading(column).names(Field.AMOUNT) ? "" : name(column);
    }

    /** Returns the cells of a row, except in ignored columns and the names in an export, which label no total. */
    List<Cell> considered(Row row) {
        int exportedNames = areThoseOfExport() ? indexes.getOrDefault(Field.NAME, -1) : -1;
        return row.cells().keySet().stream()
                .filter(it -> !isConfirmed(it) && it != exportedNames)
                .map(row::cell)
                .toList();
    }

    /** Returns the cells, by their heading, that are neither read nor describe the article, such as its market. */
    Map<String, Cell> groups(Row row) {
        var groups = new TreeMap<String, Cell>();
        row.cells().forEach((column, cell) -> {
            if (!indexes.containsValue(column)
                    && isChecked(column)
                    && !headings.computeIfAbsent(column, this::heading).namesDescription()) {
                groups.merge(name(column), cell, (one, other) -> Cell.text(one.text() + " | " + other.text()));
            }
        });
        return groups;
    }

    boolean areThoseOfExport() {
        return table.headings().equals(PriceFile.HEADINGS) || table.headings().equals(PriceFile.ALL_HEADINGS);
    }

    String amountHeading() {
        return name(indexes.getOrDefault(Field.AMOUNT, 0));
    }

    boolean repeatsHeader(Row row) {
        return indexes.entrySet().stream()
                .filter(it -> !it.getKey().isInherited())
                .map(Map.Entry::getValue)
                .allMatch(it -> row.cell(it).plain().equals(table.headings().get(it)));
    }

    /** Returns whether a row is a heading, a note or a repeated header, and so cannot hold a price. */
    boolean isLayout(Row row) {
        if (repeatsHeader(row)) {
            return true;
        }
        List<Cell> filled = row.cells().values().stream()
                .filter(it -> it.type() != Type.MERGED)
                .toList();
        boolean isOneText = filled.size() == 1
                && filled.getFirst().type() == Type.TEXT
                && cell(row, Field.AMOUNT).type() != Type.NUMBER
                && (row.cells().size() > 1
                        || cell(row, Field.AMOUNT).text().chars().noneMatch(Character::isDigit))
                && !filled.getFirst().text().matches("[-\\d.,'’\\p{Z}\\p{Sc}]+")
                && !WRONG_SEPARATOR.matcher(filled.getFirst().text()).find();
        // Formulas that were copied further down than the articles show dashes.
        return isOneText
                || Stream.of(Field.SKU, Field.AMOUNT, Field.FROM, Field.UNTIL)
                        .allMatch(it -> NO_VALUE.matcher(cell(row, it).plain()).matches());
    }

    /** Reads one value of a row, and names the cell of a worksheet in any error. */
    <T extends @Nullable Object> T read(Row row, Field field, Function<Cell, T> reader) {
        Cell cell = cell(row, field);
        try {
            if (cell.type() == Type.ERROR || cell.type() == Type.MERGED) {
                throw new IllegalArgumentException(
                        "%s must be a value but was %s. Enter the value in the cell.".formatted(field, cell.text()));
            }
            return reader.apply(cell);
        } catch (IllegalArgumentException e) {
            throw table.isWorksheet() && indexes.containsKey(field)
                    ? new IllegalArgumentException("%s (%s)".formatted(e.getMessage(), position(row, field)), e)
                    : e;
        }
    }

    /** Returns the address of a cell in a worksheet, or else the number of its line. */
    String position(Row row, Field field) {
        return (table.isWorksheet()
                        ? "cell " + CellAddress.convertNumToColString(indexes.getOrDefault(field, 0))
                        : "line ")
                + row.number();
    }

    /**
     * Reports the columns that are read under a synonym and those that are ignored.
     *
     * @return an error for each ignored column that looks like a value of a price and is not confirmed
     */
    List<String> review(Consumer<String> notes) {
        indexes.forEach((field, index) -> {
            if (!heading(index).isStandardName(field)) {
                notes.accept("Reading column \"%s\" as %s.".formatted(name(index), field));
            }
        });
        if (unclearNames != null) {
            notes.accept("Not reading column \"%s\" as name. To read it, add --name-column %s."
                    .formatted(name(unclearNames), quoted(unclearNames)));
        }
        var ignored = new TreeSet<Integer>();
        IntStream.range(0, table.headings().size())
                .filter(it -> !table.headings().get(it).isEmpty())
                .forEach(ignored::add);
        table.rows().forEach(it -> ignored.addAll(it.cells().keySet()));
        ignored.removeAll(indexes.values());
        if (!ignored.isEmpty()) {
            notes.accept("Ignored columns: %s.".formatted(names(List.copyOf(ignored))));
        }
        List<Row> rows = rowsWithValues();
        boolean lacksCurrency = !indexes.containsKey(Field.CURRENCY)
                && CurrencySigns.identify(currencyOfHeading).isEmpty();
        boolean isVague = heading(indexes.getOrDefault(Field.AMOUNT, 0)).isVagueAmount();
        Integer rates = indexes.get(Field.TAX_RATE);
        boolean hasRates = rates != null && !new TaxColumn(name(rates), rates, rows).isEmpty();
        var errors = new ArrayList<String>();
        for (int column : ignored) {
            if (!isConfirmed(column)) {
                new TaxColumn(name(column), column, rows)
                        .firstRate(hasRates)
                        .filter(it -> named.taxRate() == null)
                        .map(it -> new Resemblance(Resemblance.Kind.RATES, it))
                        .or(() -> Resemblance.of(name(column), column, rows, row -> cell(row, Field.AMOUNT), isVague)
                                .filter(it -> isChecked(column) || it.kind() == Resemblance.Kind.DATES))
                        .or(() -> Resemblance.toCurrencies(column, rows).filter(it -> lacksCurrency))
                        .ifPresent(it -> errors.add(refusal(column, it)));
            }
        }
        return errors;
    }

    private String refusal(int column, Resemblance found) {
        String remedy = switch (found.kind()) {
            case DATES -> "To import it, rename it to from or until";
            case PRICES -> "To import it, rename it to amount, in place of the other column";
            case CURRENCIES -> "To import it, rename it to currency";
            case RATES ->
                table.headings().size() > column
                                && !table.headings().get(column).isEmpty()
                        ? "If it holds the rates in percent, and not amounts or codes, add --tax-column "
                                + quoted(column)
                        : "To import it, give it the heading tax_rate";
        };
        return ("the column \"%s\" would be ignored, but it looks like %s (line %s: \"%s\"). %s. To ignore it, add"
                        + " --ignore-column %s.")
                .formatted(
                        name(column),
                        found.kind().plural,
                        found.row().number(),
                        found.row().cell(column).text(),
                        remedy,
                        quoted(column));
    }

    /** Returns the name of a column as one word of a shell's command. */
    private String quoted(int column) {
        return "'" + name(column).replace("'", "'\\''") + "'";
    }

    /** A row with several cells may be a price in the wrong columns. */
    private List<Row> rowsWithValues() {
        return table.rows().stream()
                .filter(it -> !isLayout(it)
                        || it.cells().values().stream()
                                        .filter(cell -> cell.type() != Type.MERGED)
                                        .count()
                                > 1)
                .toList();
    }

    private Heading heading(int column) {
        return Heading.of(name(column));
    }

    /** A user who names the amounts has chosen among the prices and markets, but has not waived any dates. */
    private boolean isChecked(int column) {
        return named.amount() == null && !isConfirmed(column);
    }

    private boolean isConfirmed(int column) {
        return confirmed.stream().anyMatch(it -> it.strip().equalsIgnoreCase(name(column)));
    }

    /** A column without a heading is named by its position, such as #6. */
    private String name(int column) {
        String heading = column < table.headings().size() ? table.headings().get(column) : "";
        return heading.isEmpty() ? "#" + (column + 1) : heading.replaceAll("\\s+", " ");
    }

    private String names(List<Integer> columns) {
        return columns.stream().map(it -> '"' + name(it) + '"').collect(Collectors.joining(", "));
    }
}
