package dev.warren.system.prices;

import dev.warren.system.prices.Table.Cell;
import dev.warren.system.prices.Table.Type;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.CellType;

/** Converts the cells of a sheet to what a spreadsheet shows. */
record CellFormats(XlsxParts workbook, SheetParts sheet) {

    /** Excel shows 15 digits. Any further digits in the file are binary rounding errors. */
    private static final MathContext SHOWN_DIGITS = new MathContext(15);

    private static final Pattern SHOWS_TIME = Pattern.compile("(?i)h+\\W{0,3}m|h\\W*$|F400");

    private static final Pattern AGGREGATE =
            Pattern.compile("(?i)\\b(SUBTOTAL|AGGREGATE|SUMPRODUCT|MEDIAN|(SUM|AVERAGE|MIN|MAX|COUNT)(A|IFS?)?)\\(");

    Cell shown(org.dhatim.fastexcel.reader.Cell source) {
        boolean isFormula = source.getFormula() != null;
        String raw = source.getRawValue();
        if (isFormula && (!workbook.isCalculated() || raw == null)) {
            return new Cell(Type.ERROR, "a formula without a saved result");
        }
        if (source.getType() == CellType.ERROR
                || (isFormula && (source.getValue() == null ? !raw.isEmpty() : raw.matches("#[A-Z/0]+[!?]?")))) {
            return new Cell(Type.ERROR, "the error " + raw);
        }
        if (source.getValue() instanceof BigDecimal) {
            return number(source, workbook.styles().format(source.getDataFormatId()));
        }
        String text =
                source.getValue() instanceof Boolean ? source.getText().toUpperCase(Locale.ROOT) : source.getText();
        FormatCode format = sheet.textFormats().get(source.getAddress().toString());
        if (format == null || text.isBlank()) {
            return Cell.text(text);
        }
        return format.text()
                .show(text)
                .map(Cell::text)
                .map(it -> it.equals(Cell.EMPTY) ? hidden(text, format) : it)
                .orElseGet(() -> unsupported(format));
    }

    private Cell number(org.dhatim.fastexcel.reader.Cell source, FormatCode format) {
        var number = new BigDecimal(Double.parseDouble(source.getRawValue()), SHOWN_DIGITS).stripTrailingZeros();
        if (sheet.hasOtherConditionalFormat(source.getAddress(), format)) {
            return new Cell(Type.ERROR, "a cell whose number format depends on conditional formatting");
        }
        if (number.signum() == 0 && sheet.hidesZeros()) {
            return Cell.EMPTY;
        }
        Optional<FormatSection> section = format.section(number);
        if (section.filter(FormatSection::isDate).isPresent()) {
            return date(source.asDate(), format.code());
        }
        String stored = number.toPlainString();
        return section.flatMap(it -> it.show(number.abs()))
                .map(it -> Cell.text(it).text())
                // Equal texts share their memory.
                .map(it -> it.equals(stored) ? stored : it)
                .map(it -> it.isEmpty() && number.signum() != 0
                        ? hidden(stored, format)
                        : new Cell(Type.NUMBER, it, stored, isSum(source), isAggregate(source)))
                .orElseGet(() -> unsupported(format));
    }

    private static boolean isSum(org.dhatim.fastexcel.reader.Cell source) {
        String column = "\\$?" + CellAddress.convertNumToColString(source.getColumnIndex()) + "\\$?\\d+";
        return source.getFormula() != null
                && source.getFormula()
                        .matches(
                                "(?is).*\\b((SUBTOTAL|AGGREGATE)\\(|(SUM|AVERAGE|MEDIAN|MIN|MAX|COUNTA?)\\(%1$s:%1$s\\)"
                                        .concat("|(SUMPRODUCT|(SUM|AVERAGE)IFS?)\\(.*(?<![!$\\w])%1$s:%1$s).*")
                                        .formatted(column));
    }

    private static boolean isAggregate(org.dhatim.fastexcel.reader.Cell source) {
        return source.getFormula() != null
                && AGGREGATE.matcher(source.getFormula()).find();
    }

    /** Like every error, it matters only in a column that is read. */
    private static Cell unsupported(FormatCode format) {
        return new Cell(Type.ERROR, "a cell with the unsupported format " + format.code());
    }

    /** Only a hidden zero counts as an empty cell, because it is what a formula finds in an empty cell. */
    private static Cell hidden(String value, FormatCode format) {
        return new Cell(Type.ERROR, "%s, which the format %s hides".formatted(value, format.code()));
    }

    private static Cell date(LocalDateTime stored, String format) {
        var shown = SHOWS_TIME.matcher(format).find() ? ChronoUnit.SECONDS : ChronoUnit.DAYS;
        LocalDateTime time = stored.plus(500, ChronoUnit.MILLIS).truncatedTo(shown);
        return new Cell(Type.DATE, time.toString().replaceFirst("T00:00$", ""));
    }
}
