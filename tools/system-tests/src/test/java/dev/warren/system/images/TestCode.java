package dev.warren.system.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Recognizes what a live shop must not have in its images.
 *
 * @param prefixes the beginnings of the names of such entries in a jar
 */
record TestCode(List<String> prefixes) {
    private static final List<String> MODULES = List.of(
            "library/testkit",
            "library/simulation",
            "service-support/fake-stripe",
            "tools/fixtures",
            "tools/launcher",
            "tools/harness",
            "tools/lab");

    private static final List<String> OTHERS = List.of(
            "com/icegreen/",
            "com/rabbitmq/perf/",
            "dev/warren/local/fixtures/",
            "io/zonky/",
            "org/junit/",
            "org/knowm/xchart/",
            "org/testcontainers/",
            "postgres-");

    static TestCode in(Path project) throws IOException {
        var prefixes = new ArrayList<>(OTHERS);
        for (String module : MODULES) {
            Path sources = project.resolve(module).resolve("src/main/java");
            List<Path> classes = files(sources, ".java");
            assertThat(classes).as(module).isNotEmpty();
            classes.forEach(it -> prefixes.add(sources.relativize(it).toString().replaceFirst("java$", "class")));
        }
        return new TestCode(prefixes);
    }

    /** Returns the matching entries of all jars below a folder. */
    List<String> foundIn(Path folder) throws IOException {
        List<Path> jars = files(folder, ".jar");
        assertThat(jars).as("the jars in %s", folder).isNotEmpty();
        var found = new ArrayList<String>();
        for (Path jar : jars) {
            try (var zip = new ZipFile(jar.toFile())) {
                zip.stream()
                        .map(ZipEntry::getName)
                        .filter(name -> prefixes.stream().anyMatch(name::startsWith))
                        .forEach(name -> found.add(jar.getFileName() + ": " + name));
            }
        }
        return found;
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(it -> it.toString().endsWith(ending)).toList();
        }
    }
}
