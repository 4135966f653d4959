package dev.warren.system.documents;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The Java files of all modules, for rules that no compiler knows. */
public final class Sources {

    private static final Path PROJECT = Path.of("../..");

    private Sources() {}

    /** Those that run for users; tests are not among them. */
    public static List<Path> ofProduct() throws IOException {
        return in("src/main/java");
    }

    public static List<Path> ofTests() throws IOException {
        return in("src/test/java");
    }

    public static List<Path> ofExamples() throws IOException {
        try (Stream<Path> examples = Files.list(PROJECT.resolve("examples"))) {
            return examples.map(example -> example.resolve("src"))
                    .filter(Files::isDirectory)
                    .flatMap(Sources::javaFiles)
                    .toList();
        }
    }

    /** Returns the files below a folder such as {@code src/main/java} of each module, sorted by path. */
    private static List<Path> in(String sourceFolder) throws IOException {
        try (Stream<Path> modules = Stream.of(
                        Files.list(PROJECT),
                        Files.list(PROJECT.resolve("library")),
                        Files.list(PROJECT.resolve("service-support")),
                        Files.list(PROJECT.resolve("service-support/extras")),
                        Files.list(PROJECT.resolve("tools")))
                .flatMap(folders -> folders)) {
            return modules.map(module -> module.resolve(sourceFolder))
                    .filter(Files::isDirectory)
                    .flatMap(Sources::javaFiles)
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
