package dev.warren.system.launcher;

import dev.warren.system.shop.Service;
import java.io.File;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out from the times of its files whether a service's code has changed. */
final class CodeChanges {

    /** A running service can write other files, such as logs and data, into its folder. */
    private static final Pattern CODE =
            Pattern.compile(".*\\.(jar|java|kt|[cm]?js|ts|py|go|rb|sql|properties|ya?ml)|pom\\.xml");

    private static final Pattern SKIPPED_FOLDER =
            Pattern.compile("\\..*|node_modules|venv|tests?|test-classes|maven-.*|.*-reports");

    /** Also ends the search in a cycle of links. */
    private static final int MAX_DEPTH = 20;

    private CodeChanges() {}

    /** Of the shop's services, only the jars count, because {@code ./warren} has just built them. */
    static boolean since(Instant start, Service service) {
        File folder = service.described().folder().toFile();
        Stream<File> files = service.isAdded()
                ? filesIn(folder, MAX_DEPTH)
                : Stream.concat(filesIn(new File(folder, "target"), 0), filesIn(new File(folder, "target/lib"), 0));
        // Only its folder shows that a file was deleted or renamed.
        Stream<File> folders =
                service.isAdded() ? foldersFrom(new File(folder, "src/main"), MAX_DEPTH) : Stream.empty();
        return Stream.concat(files.filter(it -> CODE.matcher(it.getName()).matches()), folders)
                .anyMatch(it -> it.lastModified() > start.toEpochMilli());
    }

    private static Stream<File> foldersFrom(File folder, int depth) {
        File[] inside = depth == 0 ? null : folder.listFiles(File::isDirectory);
        return Stream.concat(
                Stream.of(folder),
                Stream.of(inside == null ? new File[0] : inside).flatMap(it -> foldersFrom(it, depth - 1)));
    }

    private static Stream<File> filesIn(File folder, int depth) {
        File[] entries = folder.listFiles();
        return Stream.of(entries == null ? new File[0] : entries)
                .flatMap(it -> !it.isDirectory()
                        ? Stream.of(it)
                        : depth == 0 || SKIPPED_FOLDER.matcher(it.getName()).matches()
                                ? Stream.empty()
                                : filesIn(it, depth - 1));
    }
}
