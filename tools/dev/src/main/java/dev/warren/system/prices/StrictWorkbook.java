package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Collections;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Converts strict Office Open XML to the usual form, which is the only one that the reader of workbooks knows. Two
 * differences matter to it: the namespace of relationships, and dates in ISO 8601 instead of day numbers.
 */
final class StrictWorkbook {
    static final String RELATIONSHIPS = "http://purl.oclc.org/ooxml/officeDocument/relationships";
    private static final String USUAL_RELATIONSHIPS =
            "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    private static final Pattern DATE_CELL = Pattern.compile("""
            (?x) (?<start> <(?:\\w+:)?c\\s[^<>]*?\\bt=["']) d
            (?<middle> ["'][^<>]*+>\\s*+ (?:<(?:\\w+:)?f\\b[^<]*+(?:</(?:\\w+:)?f>\\s*+)?)? (?:<(?:\\w+:)?v>)? )
            (?: (?<day>\\d{4}-\\d\\d-\\d\\d) (?:T(?<time>\\d\\d:[\\d:.]++))? Z? (?=<) )?
            """);

    private StrictWorkbook() {}

    static byte[] convert(Path file, boolean countsFrom1904) throws IOException {
        var converted = new ByteArrayOutputStream();
        try (var from = new ZipFile(file.toFile());
                var to = new ZipOutputStream(converted)) {
            for (ZipEntry entry : Collections.list(from.entries())) {
                try (var bytes = from.getInputStream(entry)) {
                    // This encoding keeps all other bytes as they are.
                    String part =
                            new String(bytes.readAllBytes(), ISO_8859_1).replace(RELATIONSHIPS, USUAL_RELATIONSHIPS);
                    part = DATE_CELL.matcher(part).replaceAll(it -> numberCell(it, countsFrom1904));
                    to.putNextEntry(new ZipEntry(entry.getName()));
                    to.write(part.getBytes(ISO_8859_1));
                }
            }
        }
        return converted.toByteArray();
    }

    /** A value without a day remains, and is later read as an error in its cell. */
    private static String numberCell(MatchResult cell, boolean countsFrom1904) {
        String value = "";
        if (cell.group("day") != null) {
            LocalDateTime time = LocalDate.parse(cell.group("day"))
                    .atTime(cell.group("time") == null ? LocalTime.MIDNIGHT : LocalTime.parse(cell.group("time")));
            LocalDate start = countsFrom1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30);
            double days = Duration.between(start.atStartOfDay(), time).toMillis() / 86_400_000.0;
            // Day numbers count a February 29, 1900, which did not exist.
            value = Double.toString(!countsFrom1904 && days >= 1 && days < 61 ? days - 1 : days);
        }
        return Matcher.quoteReplacement(cell.group("start") + "n" + cell.group("middle") + value);
    }
}
