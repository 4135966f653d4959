package dev.warren;

import dev.warren.local.internal.system.Jvm;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Command lines for programs on the test class path. They share a {@link DependencyArchive} once it is written. */
public final class ChildJvm {

    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path").split(File.pathSeparator));

    private static final Predicate<String> IS_DEPENDENCY =
            it -> it.endsWith(".jar") && !Path.of(it).getFileName().toString().startsWith("warren-");

    private static final String DEPENDENCIES =
            CLASS_PATH.stream().filter(IS_DEPENDENCY).collect(Collectors.joining(File.pathSeparator));

    /** No test waits for it, because a test may start its program at a moment when time matters. */
    private static final CompletableFuture<List<String>> ARCHIVE_OPTIONS = CompletableFuture.supplyAsync(
            () -> DependencyArchive.write(DEPENDENCIES, classPath(UnaryOperator.identity())),
            Thread.ofPlatform().name("dependency-archive").daemon()::start);

    private ChildJvm() {}

    /** Returns a command to which the caller adds the program's arguments. */
    public static List<String> command(Class<?> main, String... options) {
        return command(main, UnaryOperator.identity(), options);
    }

    /** @param replacement maps each of Warren's own entries of the class path */
    static List<String> command(Class<?> main, UnaryOperator<String> replacement, String... options) {
        var command = Jvm.brief(options);
        command.addAll(ARCHIVE_OPTIONS.getNow(List.of()));
        command.addAll(List.of("-cp", classPath(replacement), main.getName()));
        return command;
    }

    /** An archive fits only a class path that begins with its own. */
    private static String classPath(UnaryOperator<String> replacement) {
        Stream<String> own = CLASS_PATH.stream().filter(IS_DEPENDENCY.negate()).map(replacement);
        return Stream.concat(Stream.of(DEPENDENCIES), own).collect(Collectors.joining(File.pathSeparator));
    }
}
