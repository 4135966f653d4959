package dev.warren.system.prices;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipFile;

/**
 * What the reader of workbooks does not report.
 *
 * @param isCalculated false if a program without a formula engine wrote the file; its results are placeholders
 * @param isStrict whether the workbook has the namespaces or the dates of strict Office Open XML
 * @param countsFrom1904 whether day numbers count from 1904 instead of 1900
 */
record XlsxParts(
        Map<String, SheetParts> sheets, Styles styles, boolean isCalculated, boolean isStrict, boolean countsFrom1904) {

    static XlsxParts of(ZipFile zip) throws IOException {
        var xml = new XmlParts(zip);
        String workbook = "xl/workbook.xml";
        boolean isStrict = false;
        for (var link : xml.elements("_rels/.rels", "Relationship")) {
            String type = link.getOrDefault("Type", "");
            if (type.endsWith("/officeDocument")) {
                workbook = resolve("", link);
                isStrict = type.startsWith(StrictWorkbook.RELATIONSHIPS);
            }
        }
        String folder = workbook.substring(0, workbook.lastIndexOf('/') + 1);
        var targets = new HashMap<String, String>();
        String stylesPart = folder + "styles.xml";
        for (var link :
                xml.elements(folder + "_rels/" + workbook.substring(folder.length()) + ".rels", "Relationship")) {
            targets.put(link.get("Id"), resolve(folder, link));
            if (link.getOrDefault("Type", "").endsWith("/styles")) {
                stylesPart = resolve(folder, link);
            }
        }
        var styles = new Styles(xml, stylesPart);
        var sheets = new HashMap<String, SheetParts>();
        for (var sheet : xml.elements(workbook, "sheet")) {
            sheets.put(sheet.get("name"), new SheetParts(xml, targets.getOrDefault(sheet.get("id"), ""), styles));
        }
        return new XlsxParts(
                sheets,
                styles,
                xml.elements(workbook, "calcPr").stream().noneMatch(it -> isSet(it, "fullCalcOnLoad")),
                isStrict || sheets.values().stream().anyMatch(SheetParts::hasIsoDates),
                xml.elements(workbook, "workbookPr").stream().anyMatch(it -> isSet(it, "date1904")));
    }

    SheetParts sheet(String name) {
        return Objects.requireNonNull(sheets.get(name), () -> "the workbook does not list the sheet " + name);
    }

    private static boolean isSet(Map<String, String> attributes, String name) {
        return XmlParts.isTrue(attributes.getOrDefault(name, "0"));
    }

    private static String resolve(String folder, Map<String, String> link) {
        String target = link.getOrDefault("Target", "");
        return target.startsWith("/") ? target.substring(1) : folder + target;
    }
}
