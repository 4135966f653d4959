package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes what libraries for workbooks cannot: the saved results of formulas, and strict Office Open XML. */
final class RawWorkbook {
    private static final String MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private static final String LINKS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /**
     * @param type the cell's attribute {@code t}
     * @param formula empty if there is none
     */
    record Value(String type, String stored, String format, String formula) {
        static Value number(double stored, String format) {
            return formula("", stored, format);
        }

        static Value formula(String formula, double result, String format) {
            return new Value("n", Double.toString(result), format, formula);
        }
    }

    private final List<String> formats = new ArrayList<>(List.of("General"));
    private final List<String> rows = new ArrayList<>();
    private UnaryOperator<String> edit = UnaryOperator.identity();

    /** @param cells each a text, a number or a {@link Value} */
    RawWorkbook row(Object... cells) {
        int row = rows.size() + 1;
        rows.add(IntStream.range(0, cells.length)
                .mapToObj(column -> cell("" + (char) ('A' + column) + row, cells[column]))
                .collect(Collectors.joining("", "<row r=\"" + row + "\">", "</row>")));
        return this;
    }

    private String cell(String address, Object content) {
        Value value = content instanceof Value given
                ? given
                : new Value(content instanceof Number ? "n" : "inlineStr", content.toString(), "General", "");
        if (!formats.contains(value.format)) {
            formats.add(value.format);
        }
        String stored = value.type.equals("inlineStr")
                ? "<is><t>%s</t></is>".formatted(escape(value.stored))
                : value.type.isEmpty() ? "" : "<v>%s</v>".formatted(escape(value.stored));
        return "<c r=\"%s\" s=\"%s\"%s>%s%s</c>"
                .formatted(
                        address,
                        formats.indexOf(value.format),
                        value.type.isEmpty() ? "" : " t=\"%s\"".formatted(value.type),
                        value.formula.isEmpty() ? "" : "<f>%s</f>".formatted(escape(value.formula)),
                        stored);
    }

    /** Replaces a text in the XML of every part. */
    RawWorkbook replace(String text, String replacement) {
        UnaryOperator<String> before = edit;
        edit = xml -> before.apply(xml).replace(text, replacement);
        return this;
    }

    RawWorkbook strict() {
        return replace(MAIN, "http://purl.oclc.org/ooxml/spreadsheetml/main")
                .replace(LINKS, "http://purl.oclc.org/ooxml/officeDocument/relationships")
                .replace("<workbook ", "<workbook conformance=\"strict\" ");
    }

    Path write(Path file) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var part : parts().entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(edit.apply("<?xml version=\"1.0\" encoding=\"UTF-8\"?>" + part.getValue())
                        .getBytes(UTF_8));
            }
        }
        return file;
    }

    private Map<String, String> parts() {
        String link = "<Relationship Id=\"%1$s\" Type=\"" + LINKS + "/%1$s\" Target=\"%2$s\"/>";
        String links =
                "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\">%s</Relationships>";
        var codes = new StringBuilder();
        var styles = new StringBuilder("<xf numFmtId=\"0\"/>");
        for (int i = 1; i < formats.size(); i++) {
            codes.append("<numFmt numFmtId=\"%s\" formatCode=\"%s\"/>".formatted(163 + i, escape(formats.get(i))));
            styles.append("<xf numFmtId=\"%s\" applyNumberFormat=\"1\"/>".formatted(163 + i));
        }
        return Map.of(
                "[Content_Types].xml",
                """
                <Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
                <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
                <Override PartName="/xl/workbook.xml" ContentType="%1$s.sheet.main+xml"/>
                <Override PartName="/xl/styles.xml" ContentType="%1$s.styles+xml"/>
                <Override PartName="/xl/sheet.xml" ContentType="%1$s.worksheet+xml"/></Types>
                """.formatted("application/vnd.openxmlformats-officedocument.spreadsheetml"),
                "_rels/.rels",
                links.formatted(link.formatted("officeDocument", "xl/workbook.xml")),
                "xl/_rels/workbook.xml.rels",
                links.formatted(link.formatted("worksheet", "sheet.xml") + link.formatted("styles", "styles.xml")),
                "xl/workbook.xml",
                """
                <workbook xmlns="%s" xmlns:r="%s"><workbookPr/>
                <sheets><sheet name="Prices" sheetId="1" r:id="worksheet"/></sheets></workbook>
                """.formatted(MAIN, LINKS),
                "xl/styles.xml",
                "<styleSheet xmlns=\"%s\"><numFmts>%s</numFmts><cellXfs>%s</cellXfs></styleSheet>"
                        .formatted(MAIN, codes, styles),
                "xl/sheet.xml",
                "<worksheet xmlns=\"%s\"><sheetData>%s</sheetData></worksheet>".formatted(MAIN, String.join("", rows)));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}
