package dev.warren.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds out whether a module has a test for the oldest broker. Failsafe would start a JVM to answer that. */
final class OldestBroker {
    private static final String TAG = "broker-version";

    private OldestBroker() {}

    /** Only the usual tag is looked up in the sources. Any other tag expression may select a test in every module. */
    static boolean mayHaveTests(String tagExpression, Path sources) {
        if (!tagExpression.equals(TAG)) {
            return true;
        }
        if (!Files.isDirectory(sources)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(it -> it.toString().endsWith(".java")).anyMatch(OldestBroker::hasTag);
        } catch (IOException e) {
            throw new UncheckedIOException("Could not list the tests in " + sources, e);
        }
    }

    private static boolean hasTag(Path source) {
        try {
            return Files.readString(source).contains("\"" + TAG + "\"");
        } catch (IOException e) {
            throw new UncheckedIOException("Could not read the test " + source, e);
        }
    }
}
