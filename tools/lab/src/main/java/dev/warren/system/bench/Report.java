package dev.warren.system.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** The results of {@code bench} for one setting. */
interface Report {
    DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Returns when the measurement began. */
    Instant at();

    /** Returns the violations that the consistency check found. */
    List<String> findings();

    List<String> lines();

    /** Returns one line, in which nothing is rounded. */
    String json();

    /** Returns the report in Markdown. */
    String page();

    default void writePlots(Path folder) throws IOException {}

    /** Writes all files into a new folder, and returns the page. */
    default Path write(Path results) throws IOException {
        Path folder = Files.createDirectories(results.resolve(TIME.format(at())));
        writePlots(folder);
        Files.writeString(folder.resolve("figures.json"), json() + "\n");
        return Files.writeString(folder.resolve("report.md"), page());
    }
}
