package dev.warren.system.documents;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists the Java files of all modules. */
final class SourceFiles {

    private SourceFiles() {}

    /** Returns the files below a folder such as {@code src/main/java} of each module, sorted by path. */
    static List<Path> in(Path project, String sourceFolder) throws IOException {
        try (Stream<Path> modules = Stream.of(
                        Files.list(project),
                        Files.list(project.resolve("library")),
                        Files.list(project.resolve("library/extras")),
                        Files.list(project.resolve("tools")))
                .flatMap(folders -> folders)) {
            return modules.map(module -> module.resolve(sourceFolder))
                    .filter(Files::isDirectory)
                    .flatMap(SourceFiles::javaFiles)
                    .sorted()
                    .toList();
        }
    }

    private static Stream<Path> javaFiles(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
