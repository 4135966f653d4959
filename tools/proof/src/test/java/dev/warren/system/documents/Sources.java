package dev.warren.system.documents;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The Java files of all modules, for rules that no compiler knows. */
public final class Sources {

    private static final Path PROJECT = Path.of("../..");

    private Sources() {}

    /** Those that run for users; tests are not among them. */
    public static List<Path> ofProduct() throws IOException {
        return SourceFiles.in(PROJECT, "src/main/java");
    }

    public static List<Path> ofTests() throws IOException {
        return SourceFiles.in(PROJECT, "src/test/java");
    }
}
