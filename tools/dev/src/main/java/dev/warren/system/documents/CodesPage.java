package dev.warren.system.documents;

import dev.warren.system.documents.CodeScanner.Occurrence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The page of all error codes. In its base, a comment marks the place of each table and names the paths whose codes
 * belong there. A row below the comment replaces the messages of its code.
 */
final class CodesPage {

    private static final String BASE = "error-codes-base.md";
    private static final Pattern TABLE = Pattern.compile("<!-- codes in\\s+([^>]+?)\\s+-->\n((?:\\|.*\n)*)");
    private static final Pattern ROW = Pattern.compile("\\| `(\\w+)` \\| (.*) \\|");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2,}");
    private static final int FEWEST_WORDS = 3;

    private CodesPage() {}

    /** @throws IllegalStateException if a code has no table, or neither a readable message nor a row in the base */
    static String text(Path project) throws IOException {
        String base = BasePage.read(BASE);
        List<String> paths =
                TABLE.matcher(base).results().flatMap(CodesPage::paths).toList();
        Map<String, List<Occurrence>> byPath = CodeScanner.in(SourceFiles.in(project, "src/main/java")).stream()
                .collect(Collectors.groupingBy(it -> closest(paths, project, it)));
        return TABLE.matcher(base)
                .replaceAll(table -> Matcher.quoteReplacement(table(
                        paths(table).flatMap(it -> byPath.getOrDefault(it, List.of()).stream()), table.group(2))));
    }

    private static Stream<String> paths(MatchResult table) {
        return Stream.of(table.group(1).split("\\s+"));
    }

    private static String closest(List<String> paths, Path project, Occurrence occurrence) {
        Path file = occurrence.file().toAbsolutePath().normalize();
        return paths.stream()
                .filter(it ->
                        file.startsWith(project.resolve(it).toAbsolutePath().normalize()))
                .max(Comparator.comparing(String::length))
                .orElseThrow(() ->
                        new IllegalStateException("%s reports %s, but no table of %s covers that file. Add its module"
                                .formatted(file, occurrence.code(), BASE)));
    }

    private static String table(Stream<Occurrence> occurrences, String writtenRows) {
        var rows = new TreeMap<String, String>();
        ROW.matcher(writtenRows).results().forEach(it -> rows.put(it.group(1), it.group(2)));
        occurrences
                .collect(Collectors.groupingBy(Occurrence::code))
                .forEach((code, found) -> rows.computeIfAbsent(code, unused -> messages(found)));
        var table = new StringBuilder("| Code | Cause and remedy |\n|---|---|\n");
        rows.forEach((code, text) -> table.append("| `%s` | %s |\n".formatted(code, text)));
        return table.toString();
    }

    private static String messages(List<Occurrence> found) {
        String messages = found.stream()
                .map(Occurrence::text)
                .filter(it -> WORD.matcher(it).results().count() >= FEWEST_WORDS)
                .distinct()
                .map(CodesPage::escaped)
                .collect(Collectors.joining(" <br>"));
        if (messages.isEmpty()) {
            throw new IllegalStateException("The source has no readable message for %s in %s. Add a row to %s"
                    .formatted(found.getFirst().code(), found.getFirst().file(), BASE));
        }
        return messages;
    }

    /** A URL becomes code, because it is an example that must not be a link. */
    private static String escaped(String message) {
        return message.replaceAll("[<*|{]", "\\\\$0")
                .replaceAll("(?<=\\p{L})…", " …")
                .replaceAll("https?(\\[s])?://\\S*[\\w/\\]]", "`$0`");
    }
}
