package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Type;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.poi.ss.format.CellFormat;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.apache.poi.ss.usermodel.DateUtil;
import org.dhatim.fastexcel.reader.CellType;
import org.jspecify.annotations.Nullable;

/** Converts the cells of a workbook to what a spreadsheet shows. */
final class CellFormats {

    /** Excel shows 15 digits. Any further digits in the file are binary rounding errors. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    /** The ids of the built-in date formats in ECMA-376, including the East Asian ones. */
    private static final Pattern DATE_FORMAT_ID = Pattern.compile("1[4-7]|22|2[7-9]|3[0-6]|5[0-8]");

    private static final Pattern SHOWS_TIME = Pattern.compile("(?i)h+\\W{0,3}m|h\\W*$|F400");

    private static final Pattern CURRENCY = Pattern.compile("\\[\\$([^]\"-]*)[^]]*]");

    private final boolean isCalculated;

    /** @param isCalculated false if a program without a formula engine wrote the file; its results are placeholders */
    CellFormats(boolean isCalculated) {
        this.isCalculated = isCalculated;
    }

    /** @param textFormat null unless the cell has a format that {@link #changesText} */
    Cell shown(org.dhatim.fastexcel.reader.Cell source, @Nullable String textFormat) {
        if (source.getType() == CellType.FORMULA && (!isCalculated || source.getRawValue() == null)) {
            return new Cell(Type.ERROR, "a formula without a saved result");
        }
        if (source.getType() == CellType.ERROR
                || (source.getType() == CellType.FORMULA && source.getText().matches("#[A-Z/0]+[!?]?"))) {
            return new Cell(Type.ERROR, "the error " + source.getRawValue());
        }
        int id = Objects.requireNonNullElse(source.getDataFormatId(), 0);
        String format = Objects.requireNonNullElse(
                source.getDataFormatString(),
                Objects.requireNonNullElse(BuiltinFormats.getBuiltinFormat(id), "General"));
        if (source.getValue() instanceof BigDecimal) {
            return DATE_FORMAT_ID.matcher(String.valueOf(id)).matches() || DateUtil.isADateFormat(id, format)
                    ? date(source.asDate(), format)
                    : number(Double.parseDouble(source.getRawValue()), format);
        }
        String text = source.getText();
        return textFormat == null || text.isBlank()
                ? Cell.text(text)
                : formatted(text, textFormat).map(Cell::text).orElseGet(() -> unsupported(textFormat));
    }

    /** It is an error only in a column that is read. */
    private static Cell unsupported(String format) {
        return new Cell(Type.ERROR, "a cell with the unsupported format " + format);
    }

    static boolean changesText(String format) {
        return format.lastIndexOf('@') > format.lastIndexOf(';')
                && !formatted("text", format).map(String::strip).equals(Optional.of("text"));
    }

    private static Cell date(LocalDateTime stored, String format) {
        var shown = SHOWS_TIME.matcher(format).find() ? ChronoUnit.SECONDS : ChronoUnit.DAYS;
        LocalDateTime time = stored.plus(500, ChronoUnit.MILLIS).truncatedTo(shown);
        return new Cell(Type.DATE, time.toString().replaceFirst("T00:00$", ""));
    }

    private static Cell number(double value, String format) {
        String digits = new BigDecimal(value, SHOWN_DIGITS).stripTrailingZeros().toPlainString();
        // Without a format, what is shown depends on the width of the column.
        if (format.equalsIgnoreCase("General") || (format.contains("@") && !format.contains(";"))) {
            return new Cell(Type.NUMBER, digits);
        }
        // The formatter does not know General beside other text.
        Optional<String> shown = format.contains("General")
                ? formatted(digits, format.split(";", 2)[0].replace("General", "@"))
                : formatted(value, format);
        return shown.map(it -> new Cell(Type.NUMBER, Cell.text(it).text(), digits))
                .orElseGet(() -> unsupported(format));
    }

    /** The formatter knows only some forms of a currency, so each becomes quoted text. */
    private static Optional<String> formatted(Object value, String format) {
        // It formats a text only by the fourth section.
        String sections = value instanceof String ? "0;0;0;" + format.substring(format.lastIndexOf(';') + 1) : format;
        try {
            var formatter =
                    CellFormat.getInstance(Locale.US, CURRENCY.matcher(sections).replaceAll("\"$1\""));
            return Optional.of(formatter.apply(value).text);
        } catch (RuntimeException unsupported) {
            // The formatter accepts a format that it cannot parse, and then fails with exceptions of several types.
            return Optional.empty();
        }
    }
}
