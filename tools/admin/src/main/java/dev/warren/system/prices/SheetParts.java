package dev.warren.system.prices;

import static dev.warren.system.prices.XmlParts.attribute;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.CellRangeAddress;

/** What the reader of workbooks does not report about a sheet. */
final class SheetParts {
    private record ConditionalFormat(CellRangeAddress range, String code) {}

    private final List<CellRangeAddress> merges = new ArrayList<>();
    private final Map<String, FormatCode> textFormats = new HashMap<>();
    private final List<ConditionalFormat> conditionalFormats = new ArrayList<>();
    private final Map<Integer, Map<String, TreeMap<Integer, Integer>>> rulesByColumn = new HashMap<>();
    private String rangesOfRules = "";
    private boolean hidesZeros;
    private boolean hasIsoDates;

    SheetParts(XmlParts xml, String part, Styles styles) throws IOException {
        xml.visit(part, element -> read(element, styles));
        conditionalFormats.sort(Comparator.comparingInt(it -> it.range.getFirstRow()));
    }

    private void read(XMLStreamReader element, Styles styles) {
        switch (element.getLocalName()) {
            case "sheetView" -> hidesZeros |= !XmlParts.isTrue(attribute(element, "showZeros", "1"));
            case "c" -> {
                String type = attribute(element, "t", "n");
                hasIsoDates |= type.equals("d");
                // Millions of numbers and empty cells can have a format that also has a section for texts.
                if (!type.equals("n")) {
                    styles.textFormat(attribute(element, "s", "0"))
                            .ifPresent(it -> textFormats.put(attribute(element, "r", ""), it));
                }
            }
            case "mergeCell" -> merges.add(CellRangeAddress.valueOf(attribute(element, "ref", "")));
            case "conditionalFormatting" -> rangesOfRules = attribute(element, "sqref", "");
            case "cfRule" ->
                styles.conditionalFormat(attribute(element, "dxfId", "")).ifPresent(code -> {
                    for (String range : rangesOfRules.split(" ", -1)) {
                        conditionalFormats.add(new ConditionalFormat(CellRangeAddress.valueOf(range), code));
                    }
                });
            default -> {}
        }
    }

    List<CellRangeAddress> merges() {
        return merges;
    }

    /** Returns the formats that change a text, by the address of the cell. */
    Map<String, FormatCode> textFormats() {
        return textFormats;
    }

    /** The rules are formulas without a saved result, so it is unknown which format such a cell shows. */
    boolean hasOtherConditionalFormat(CellAddress cell, FormatCode own) {
        for (var rule :
                rulesByColumn.computeIfAbsent(cell.getColumn(), this::rulesIn).entrySet()) {
            var rows = rule.getValue().floorEntry(cell.getRow());
            if (rows != null
                    && rows.getValue() >= cell.getRow()
                    && !rule.getKey().equals(own.code())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the first and last rows of the ranges of each format, without ranges that lie within another. */
    private Map<String, TreeMap<Integer, Integer>> rulesIn(int column) {
        var rules = new HashMap<String, TreeMap<Integer, Integer>>();
        for (ConditionalFormat format : conditionalFormats) {
            if (format.range.containsColumn(column)) {
                var ranges = rules.computeIfAbsent(format.code, it -> new TreeMap<>());
                var last = ranges.lastEntry();
                if (last == null || last.getValue() < format.range.getLastRow()) {
                    ranges.put(format.range.getFirstRow(), format.range.getLastRow());
                }
            }
        }
        return rules;
    }

    boolean hidesZeros() {
        return hidesZeros;
    }

    boolean hasIsoDates() {
        return hasIsoDates;
    }
}
