package dev.warren.system.timings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The timings of a run, as one Markdown table. */
final class Results {

    /** Answers of equal content differ a little, for example in their counters and positions. */
    private static final double SAME_SIZE = 1.2;

    /** @param again whether this is the repetition with ten times the stored data */
    record Cell(Row row, boolean large, boolean again) {}

    private final Map<Cell, Timing> timings = new LinkedHashMap<>();
    private final Map<Cell, String> failures = new LinkedHashMap<>();

    void add(Cell cell, Timing timing) {
        timings.put(cell, timing);
    }

    void fail(Cell cell, String reason) {
        timings.remove(cell);
        failures.put(cell, reason);
    }

    boolean isComplete() {
        return failures.isEmpty();
    }

    List<String> lines(List<Row> rows) {
        var lines = new ArrayList<>(List.of(
                "| Interface | ms | Bytes | 10x ms | Ratio | Large input | ms | Bytes | 10x ms | Ratio |",
                "|---|--:|--:|--:|--:|---|--:|--:|--:|--:|"));
        for (Row row : rows) {
            lines.add("| `%s` | %s | %s | %s |"
                    .formatted(
                            row.name(),
                            columns(row, false),
                            Objects.requireNonNullElse(row.largeInput(), ""),
                            columns(row, true)));
        }
        lines.add("");
        lines.add("SLOW: over twice as long with ten times the data, although the answer did not grow.");
        failures.forEach((cell, reason) ->
                lines.add("FAILED: %s%s: %s".formatted(cell.row().name(), cell.large() ? " (large)" : "", reason)));
        return lines;
    }

    private String columns(Row row, boolean large) {
        var first = new Cell(row, large, false);
        var again = new Cell(row, large, true);
        String bytes = timing(first).map(it -> Integer.toString(it.bytes())).orElse("");
        String ratio = timing(first)
                .flatMap(before -> timing(again).map(after -> ratio(before, after)))
                .orElse("");
        return String.join(" | ", millis(first), bytes, millis(again), ratio);
    }

    private Optional<Timing> timing(Cell cell) {
        return Optional.ofNullable(timings.get(cell));
    }

    private String millis(Cell cell) {
        return timing(cell).map(it -> decimal(it.millis())).orElse(failures.containsKey(cell) ? "FAILED" : "");
    }

    private static String ratio(Timing before, Timing after) {
        double ratio = after.millis() / before.millis();
        if (after.bytes() > SAME_SIZE * before.bytes()) {
            return "%s (%s bytes)".formatted(decimal(ratio), after.bytes());
        }
        return decimal(ratio) + (ratio > 2 ? " SLOW" : "");
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, "%.1f", number);
    }
}
