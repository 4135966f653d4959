package dev.warren.system.prices;

import static dev.warren.system.prices.XmlParts.attribute;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.CellRangeAddress;

/** What the reader of workbooks does not report about a sheet. */
final class SheetParts {
    private record ConditionalFormat(CellRangeAddress range, String code) {}

    private final List<CellRangeAddress> merges = new ArrayList<>();
    private final Map<String, FormatCode> textFormats = new HashMap<>();
    private final List<ConditionalFormat> conditionalFormats = new ArrayList<>();
    private String rangesOfRules = "";
    private boolean hidesZeros;
    private boolean hasIsoDates;

    SheetParts(XmlParts xml, String part, Styles styles) throws IOException {
        xml.visit(part, element -> read(element, styles));
    }

    private void read(XMLStreamReader element, Styles styles) {
        switch (element.getLocalName()) {
            case "sheetView" -> hidesZeros |= !XmlParts.isTrue(attribute(element, "showZeros", "1"));
            case "c" -> {
                hasIsoDates |= attribute(element, "t", "").equals("d");
                styles.textFormat(attribute(element, "s", "0"))
                        .ifPresent(it -> textFormats.put(attribute(element, "r", ""), it));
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
        return conditionalFormats.stream().anyMatch(it -> it.range.isInRange(cell) && !it.code.equals(own.code()));
    }

    boolean hidesZeros() {
        return hidesZeros;
    }

    boolean hasIsoDates() {
        return hasIsoDates;
    }
}
