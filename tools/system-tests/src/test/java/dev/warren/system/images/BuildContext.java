package dev.warren.system.images;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.function.Predicate;

/** The files of a checkout that Docker would send to a build. */
record BuildContext(Path checkout, List<PathMatcher> ignored) {

    static BuildContext of(Path checkout) throws IOException {
        return new BuildContext(
                checkout,
                Files.readAllLines(checkout.resolve(".dockerignore")).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        // Docker's ** also matches no folder at all.
                        .map(line -> "glob:" + line.replace("**/", "{,**/}"))
                        .map(FileSystems.getDefault()::getPathMatcher)
                        .toList());
    }

    boolean ignores(Path relative) {
        for (Path path = relative; path != null; path = path.getParent()) {
            for (PathMatcher pattern : ignored) {
                if (pattern.matches(path)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether the context has that file or folder, which it then copies. */
    boolean copy(String source, Path target) throws IOException {
        Path from = checkout.resolve(source).normalize();
        if (!Files.exists(from) || ignores(checkout.relativize(from))) {
            return false;
        }
        copyTree(from, target, path -> ignores(checkout.relativize(path)));
        return true;
    }

    static void copyTree(Path from, Path to, Predicate<Path> skipped) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return skipped.test(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (!skipped.test(file)) {
                    Path copy = to.resolve(from.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
