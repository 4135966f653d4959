package dev.warren.system.prices;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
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

    /** The end of a row or of a shared text. */
    private static final Pattern END_OF_ITEM = Pattern.compile("</(?:\\w+:)?(?:row|si)>");

    private static final int BLOCK_BYTES = 65_536;

    private StrictWorkbook() {}

    static byte[] convert(Path file, boolean countsFrom1904) throws IOException {
        var converted = new ByteArrayOutputStream();
        try (var from = new ZipFile(file.toFile());
                var to = new ZipOutputStream(converted)) {
            for (ZipEntry entry : Collections.list(from.entries())) {
                to.putNextEntry(new ZipEntry(entry.getName()));
                try (var bytes = from.getInputStream(entry)) {
                    convert(bytes, to, countsFrom1904);
                }
            }
        }
        return converted.toByteArray();
    }

    /** Converts some rows at a time, because a whole sheet and its copies do not fit into the heap. */
    private static void convert(InputStream from, OutputStream to, boolean countsFrom1904) throws IOException {
        var pending = new StringBuilder();
        for (boolean isLast = false; !isLast; ) {
            // This encoding keeps all other bytes as they are.
            var block = new String(from.readNBytes(BLOCK_BYTES), ISO_8859_1);
            isLast = block.length() < BLOCK_BYTES;
            int end = isLast
                    ? block.length()
                    : END_OF_ITEM
                            .matcher(block)
                            .results()
                            .mapToInt(MatchResult::end)
                            .max()
                            .orElse(0);
            pending.append(block, 0, end);
            if (isLast || end > 0) {
                String items = pending.toString().replace(RELATIONSHIPS, USUAL_RELATIONSHIPS);
                to.write(DATE_CELL
                        .matcher(items)
                        .replaceAll(it -> numberCell(it, countsFrom1904))
                        .getBytes(ISO_8859_1));
                pending.setLength(0);
            }
            pending.append(block, end, block.length());
        }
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
