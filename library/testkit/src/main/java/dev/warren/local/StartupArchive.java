package dev.warren.local;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A service's classes as a JVM has loaded them (a dynamic CDS archive, JEP 350): with it a start takes half the time. It lies with what Maven
 * built and serves every copy of that. A JVM that finds it missing or unfit starts without it.
 */
public final class StartupArchive {
    private StartupArchive() {}

    /**
     * What a service's JVM needs to be told.
     *
     * @param isFirst of the instances of the service: it writes the archive when it ends, if there was none since the last build; two at
     *     once would write into each other's
     */
    public static List<String> flags(BuiltJar program, boolean isFirst) {
        return flags(program, program.name(), isFirst);
    }

    /** The same for one of several programs in a jar, each of which has an archive under its own name. */
    public static List<String> flags(BuiltJar program, String name, boolean isFirst) {
        Path target = program.target();
        Path archive = target.resolve(name + ".jsa");
        deleteIfMoved(archive);
        if (isFirst && Files.exists(archive)) {
            deleteIfOlder(archive, target);
        }
        return List.of(
                "-XX:SharedArchiveFile=" + archive,
                isFirst ? "-XX:+AutoCreateSharedArchive" : "-XX:-AutoCreateSharedArchive",
                // What is unfit for it, or it for what, is no news.
                "-Xlog:cds*=off");
    }

    /** The JVM accepts an archive from another folder, and then fails on the sealed packages in it. */
    private static void deleteIfMoved(Path archive) {
        Path folder = archive.resolveSibling("");
        if (!Files.isDirectory(folder)) {
            return;
        }
        Path origin = archive.resolveSibling(archive.getFileName() + ".origin");
        try {
            // A folder that is reached through a symbolic link has not moved.
            String here = folder.toRealPath().resolve(archive.getFileName()).toString();
            if (!(Files.exists(origin) && Files.readString(origin).equals(here))) {
                Files.deleteIfExists(archive);
                Files.writeString(origin, here);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(origin + " could not be read or written", e);
        }
    }

    /** The JVM would not use what is older than a jar, and not replace it either. */
    private static void deleteIfOlder(Path archive, Path target) {
        long made = archive.toFile().lastModified();
        // Files.find would fail if another start deleted a file meanwhile.
        boolean isOlder = children(target.toFile())
                .flatMap(file -> Stream.concat(Stream.of(file), children(file)))
                .anyMatch(file -> file.getName().endsWith(".jar") && file.lastModified() > made);
        try {
            if (isOlder) {
                Files.deleteIfExists(archive);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(archive + " is older than the current build and could not be deleted", e);
        }
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }
}
