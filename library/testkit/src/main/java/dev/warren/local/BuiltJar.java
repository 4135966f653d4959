package dev.warren.local;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Maven built of a module: a thin jar beside {@code lib/}. It runs from a copy, because a JVM whose jar is overwritten
 * by the next build fails in strange ways.
 *
 * @param project the folder of the module
 * @param copies where copies go, each module's into a folder of its own
 * @param module its folder, such as {@code order-service} or {@code tools/proof}; its last name is the jar's, too, unless there is but one jar
 */
public record BuiltJar(Path project, Path copies, String module) {

    /**
     * Brings the copy up to date and returns its jar.
     *
     * @throws LocalException {@code NOT_BUILT} when Maven has not built the module
     */
    public Path copied() {
        Path built = built();
        Path jar = copy();
        Path copy = jar.resolveSibling("");
        try {
            Files.createDirectories(copy.resolve("lib"));
            copyIfChanged(built, jar);
            copyAll(target().resolve("lib"), copy.resolve("lib"));
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException(built + " could not be copied to " + copy, e);
        }
    }

    /** Where {@link #copied} puts the jar. */
    public Path copy() {
        return copies.resolve(name()).resolve(name() + ".jar");
    }

    /**
     * What Maven built, which the next build overwrites.
     *
     * @throws LocalException {@code NOT_BUILT}
     */
    public Path built() {
        Path usual = target().resolve(name() + ".jar");
        if (Files.exists(usual)) {
            return usual;
        }
        File[] jars = target().toFile().listFiles((folder, file) -> file.endsWith(".jar"));
        if (jars == null || jars.length != 1) {
            throw new LocalException("NOT_BUILT", usual + " does not exist. Build it with mvn package -DskipTests.");
        }
        return jars[0].toPath();
    }

    /** The module's build folder. */
    public Path target() {
        return project.resolve(module).resolve("target");
    }

    String name() {
        return Path.of(module).getFileName().toString();
    }

    private static void copyAll(Path from, Path to) throws IOException {
        Set<String> wanted = names(from);
        for (String name : wanted) {
            copyIfChanged(from.resolve(name), to.resolve(name));
        }
        for (String name : names(to)) {
            if (!wanted.contains(name)) {
                Files.delete(to.resolve(name));
            }
        }
    }

    private static void copyIfChanged(Path from, Path to) throws IOException {
        boolean same = Files.exists(to)
                && Files.size(from) == Files.size(to)
                && Files.getLastModifiedTime(from).equals(Files.getLastModifiedTime(to));
        if (!same) {
            Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private static Set<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        }
    }
}
