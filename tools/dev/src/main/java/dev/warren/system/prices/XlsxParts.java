package dev.warren.system.prices;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.poi.ss.util.CellRangeAddress;

/**
 * What the reader of workbooks does not report.
 *
 * @param merges the merged ranges, by the name of their sheet
 * @param textFormats the formats that add to a text, by the name of the sheet and the address of the cell
 * @param isCalculated false if a program without a formula engine wrote the file
 */
record XlsxParts(
        Map<String, List<CellRangeAddress>> merges,
        Map<String, Map<String, String>> textFormats,
        boolean isCalculated) {

    static XlsxParts of(ZipFile zip) throws IOException {
        String workbook = "xl/workbook.xml";
        for (var link : elements(zip, "_rels/.rels", "Relationship")) {
            if (link.getOrDefault("Type", "").endsWith("/officeDocument")) {
                workbook = resolve("", link);
            }
        }
        String folder = workbook.substring(0, workbook.lastIndexOf('/') + 1);
        var targets = new HashMap<String, String>();
        elements(zip, folder + "_rels/" + workbook.substring(folder.length()) + ".rels", "Relationship")
                .forEach(link -> targets.put(link.get("Id"), resolve(folder, link)));
        Map<String, String> styles = stylesThatChangeText(zip, folder + "styles.xml");
        var merges = new HashMap<String, List<CellRangeAddress>>();
        var textFormats = new HashMap<String, Map<String, String>>();
        for (var sheet : elements(zip, workbook, "sheet")) {
            var ranges = new ArrayList<CellRangeAddress>();
            var formats = new HashMap<String, String>();
            visit(zip, targets.getOrDefault(sheet.get("id"), ""), element -> {
                if (element.getLocalName().equals("mergeCell")) {
                    ranges.add(CellRangeAddress.valueOf(element.getAttributeValue(null, "ref")));
                } else if (!styles.isEmpty() && element.getLocalName().equals("c")) {
                    formats.compute(
                            element.getAttributeValue(null, "r"),
                            (cell, none) -> styles.get(element.getAttributeValue(null, "s")));
                }
            });
            merges.put(sheet.get("name"), ranges);
            textFormats.put(sheet.get("name"), formats);
        }
        return new XlsxParts(
                merges,
                textFormats,
                elements(zip, workbook, "calcPr").stream().noneMatch(it -> "1".equals(it.get("fullCalcOnLoad"))));
    }

    private static String resolve(String folder, Map<String, String> link) {
        String target = link.getOrDefault("Target", "");
        return target.startsWith("/") ? target.substring(1) : folder + target;
    }

    /** Returns the formats by the index of their style. */
    private static Map<String, String> stylesThatChangeText(ZipFile zip, String part) throws IOException {
        var formats = new HashMap<String, String>();
        elements(zip, part, "numFmt").stream()
                .filter(it -> CellFormats.changesText(it.getOrDefault("formatCode", "")))
                .forEach(it -> formats.put(it.get("numFmtId"), it.get("formatCode")));
        var formatIds = new ArrayList<String>();
        visit(zip, part, element -> {
            // The styles of cells follow the named styles, which have the same element.
            if (element.getLocalName().equals("cellXfs")) {
                formatIds.clear();
            } else if (element.getLocalName().equals("xf")) {
                formatIds.add(element.getAttributeValue(null, "numFmtId"));
            }
        });
        var styles = new HashMap<String, String>();
        IntStream.range(0, formatIds.size())
                .forEach(i -> styles.compute(Integer.toString(i), (style, none) -> formats.get(formatIds.get(i))));
        return styles;
    }

    /** Returns the attributes of each element with this name. */
    private static List<Map<String, String>> elements(ZipFile zip, String part, String name) throws IOException {
        var found = new ArrayList<Map<String, String>>();
        visit(zip, part, element -> {
            if (element.getLocalName().equals(name)) {
                found.add(IntStream.range(0, element.getAttributeCount())
                        .boxed()
                        .collect(Collectors.toMap(
                                element::getAttributeLocalName, element::getAttributeValue, (first, second) -> first)));
            }
        });
        return found;
    }

    /** Passes on the start of each element. A part that does not exist has none. */
    private static void visit(ZipFile zip, String part, Consumer<XMLStreamReader> visitor) throws IOException {
        var entry =
                zip.stream().filter(it -> it.getName().equalsIgnoreCase(part)).findFirst();
        if (entry.isEmpty()) {
            return;
        }
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try (var bytes = zip.getInputStream(entry.get())) {
            for (var xml = factory.createXMLStreamReader(bytes); xml.hasNext(); ) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                    visitor.accept(xml);
                }
            }
        } catch (XMLStreamException e) {
            throw new IOException(part + " is not valid XML", e);
        }
    }
}
