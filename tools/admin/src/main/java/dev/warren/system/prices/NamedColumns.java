package dev.warren.system.prices;

import dev.warren.system.prices.Heading.Field;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The headings that the user has named for columns. Case and spacing do not matter.
 *
 * @param sku null to recognize the heading
 * @param amount null to recognize the heading
 * @param name null to recognize the heading
 * @param taxRate null to recognize the heading
 */
public record NamedColumns(
        @Nullable String sku,
        @Nullable String amount,
        @Nullable String name,
        @Nullable String taxRate) {
    static final NamedColumns NONE = new NamedColumns(null, null);

    NamedColumns(@Nullable String sku, @Nullable String amount) {
        this(sku, amount, null, null);
    }

    /** Returns whether a column with this heading holds the field. A named heading holds no other field. */
    boolean names(String heading, Field field) {
        String named = headingOf(field);
        return named != null
                ? matches(named, heading)
                : Stream.of(sku, amount, name, taxRate).noneMatch(it -> matches(it, heading))
                        && Heading.of(spaced(heading)).names(field);
    }

    /** Returns whether these cells name a SKU and an amount. The currency can be in the amounts or an option. */
    boolean isHeader(List<String> cells) {
        return Stream.of(Field.SKU, Field.AMOUNT)
                .allMatch(field -> cells.stream().anyMatch(it -> it.length() < 200 && names(it, field)));
    }

    /** @param lines the lines in which the header was expected, each quoted with its position */
    IOException headerNotFound(List<String> lines) {
        if (lines.isEmpty()) {
            return new IOException("no header was found: the first %s lines are empty.".formatted(Table.HEADER_LINES));
        }
        return new IOException(("no header with the columns %s and %s was found in the first %s lines:\n%s"
                        + "  Name the two headings with --sku-column and --amount-column, or add a header.")
                .formatted(
                        describe(Field.SKU),
                        describe(Field.AMOUNT),
                        Table.HEADER_LINES,
                        lines.stream().map(it -> "    " + it + "\n").collect(Collectors.joining())));
    }

    private String describe(Field field) {
        String named = headingOf(field);
        return named == null ? field.toString() : '"' + named + '"';
    }

    @Nullable
    String headingOf(Field field) {
        return switch (field) {
            case SKU -> sku;
            case AMOUNT -> amount;
            case NAME -> name;
            case TAX_RATE -> taxRate;
            case CURRENCY, FROM, UNTIL -> null;
        };
    }

    private static boolean matches(@Nullable String named, String heading) {
        return named != null && !heading.isBlank() && spaced(named).equalsIgnoreCase(spaced(heading));
    }

    private static String spaced(String heading) {
        return heading.replaceAll("[\\s\\p{Z}]+", " ").strip();
    }
}
