package dev.warren.system.prices;

import static dev.warren.system.prices.XmlParts.attribute;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** The number formats of a workbook. */
final class Styles {
    private final Map<Integer, FormatCode> formats = new HashMap<>();
    private final List<Integer> formatIds = new ArrayList<>();
    private final Map<String, FormatCode> textFormats = new HashMap<>();
    private final Map<String, String> conditionalFormats = new HashMap<>();
    private int conditionalStyles;

    Styles(XmlParts xml, String part) throws IOException {
        xml.visit(part, this::read);
        for (int style = 0; style < formatIds.size(); style++) {
            FormatCode format = format(formatIds.get(style));
            if (!format.text().keepsText()) {
                textFormats.put(Integer.toString(style), format);
            }
        }
    }

    private void read(XMLStreamReader element) {
        switch (element.getLocalName()) {
            // The styles of cells follow the named styles, which have the same element.
            case "cellXfs" -> formatIds.clear();
            case "xf" -> formatIds.add(id(element));
            case "dxf" -> conditionalStyles++;
            case "numFmt" -> {
                String code = attribute(element, "formatCode", "");
                if (conditionalStyles == 0) {
                    formats.put(id(element), FormatCode.of(code));
                } else {
                    conditionalFormats.put(Integer.toString(conditionalStyles - 1), code);
                }
            }
            default -> {}
        }
    }

    private static int id(XMLStreamReader element) {
        return Integer.parseInt(attribute(element, "numFmtId", "0"));
    }

    /** @param id null for a cell without a style, which has the first */
    FormatCode format(@Nullable Integer id) {
        return formats.computeIfAbsent(
                id != null ? id : formatIds.isEmpty() ? 0 : formatIds.getFirst(), it -> FormatCode.of(builtIn(it)));
    }

    /** Returns the format of a style if it changes what a text shows. */
    Optional<FormatCode> textFormat(String style) {
        return Optional.ofNullable(textFormats.get(style));
    }

    /** Returns the code of the format that a rule of conditional formatting sets. */
    Optional<String> conditionalFormat(String style) {
        return Optional.ofNullable(conditionalFormats.get(style));
    }

    /** The formats that a workbook need not define. Dates are read from their value, so one format stands for all. */
    private static String builtIn(int id) {
        return switch (id) {
            case 0 -> "General";
            case 1 -> "0";
            case 2 -> "0.00";
            case 3 -> "#,##0";
            case 4 -> "#,##0.00";
            case 5, 6 -> "$#,##0;($#,##0)";
            case 7, 8 -> "$#,##0.00;($#,##0.00)";
            case 9 -> "0%";
            case 10 -> "0.00%";
            case 14, 15, 16, 17, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 55, 56, 57, 58 -> "m/d/yy";
            case 18, 19, 20, 21, 22, 32, 33, 34, 35 -> "m/d/yy h:mm";
            case 37, 38 -> "#,##0;(#,##0)";
            case 39, 40 -> "#,##0.00;(#,##0.00)";
            case 41 -> "#,##0;(#,##0);-";
            case 42 -> "$ #,##0;$ (#,##0);$ -";
            case 43 -> "#,##0.00;(#,##0.00);-";
            case 44 -> "$ #,##0.00;$ (#,##0.00);$ -";
            case 49 -> "@";
            default -> "[built-in " + id + "]";
        };
    }
}
